// The network: random delays, links, a fixed order of arrival (kernel.md, "Ticks and messages").
#pragma once

#include "splitmix64.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

namespace kernel {

using Tick = std::uint64_t;
using NodeId = std::uint32_t;

// What is hashed with the seed and the link to get a message's delay: its sequence number, or the
// tick in which it is sent.
enum class DelayKey { seq, tick };

// The network rules that differ between labs.
struct Links {
    DelayKey delay_key;
    bool fifo;  // a message never overtakes an earlier one on its link
};

template <typename Message>
class MessageQueue {
public:
    MessageQueue(std::uint64_t seed, NodeId nodes, Links links)
        : seed_(seed), links_(links), last_arrival_(nodes) {
        slots_.fill(Slot(nodes));
    }

    // Sets a callback that sees each message just before it is queued.
    using SendObserver = std::function<void(std::uint32_t seq, NodeId src, NodeId dst, const Message&)>;
    void on_send(SendObserver observer) { send_observer_ = std::move(observer); }

    // Every message gets a `seq`, even if it will be lost on arrival.
    void send(NodeId src, NodeId dst, Message message, Tick t) {
        const std::uint64_t seq = next_seq_++;
        const std::uint64_t last = links_.delay_key == DelayKey::seq ? seq : t;
        Tick at = t + 1 + splitmix64(seed_ ^ src ^ dst ^ last) % max_delay;
        if (links_.fifo) {
            Tick& previous = last_arrival(src, dst);
            at = previous = std::max(at, previous);
        }
        const auto number = static_cast<std::uint32_t>(seq);
        if (send_observer_) [[unlikely]] {
            send_observer_(number, src, dst, message);
        }
        slots_[at % slots_.size()][src].push_back({dst, number, std::move(message)});
    }

    // Passes the messages that arrive at t to `handle(seq, src, dst, message)`, in (src, seq)
    // order. Call this once per tick, in order. `handle` may send messages, which arrive after t.
    template <typename Handle>
    void deliver(Tick t, Handle handle) {
        Slot& slot = slots_[t % slots_.size()];
        for (NodeId src = 0; src < slot.size(); ++src) {
            for (const Arrival& arrival : slot[src]) {
                handle(arrival.seq, src, arrival.dst, arrival.message);
            }
            slot[src].clear();
        }
    }

private:
    static constexpr Tick max_delay = 3;

    struct Arrival {
        NodeId dst;
        std::uint32_t seq;  // only used in events; the low 32 bits of the sequence number
        Message message;
    };
    // The messages of one tick by sender. Sends happen in seq order, so each list is in seq order.
    using Slot = std::vector<std::vector<Arrival>>;

    Tick& last_arrival(NodeId src, NodeId dst) {
        std::vector<Tick>& arrivals = last_arrival_[src];
        if (arrivals.empty()) {
            arrivals.resize(last_arrival_.size());  // only for nodes that ever send
        }
        return arrivals[dst];
    }

    std::uint64_t seed_;
    Links links_;
    std::uint64_t next_seq_ = 0;
    // A ring buffer, indexed by arrival tick. A message sent at t arrives by t + max_delay, even
    // with the FIFO rule, so each slot is drained before it is reused.
    std::array<Slot, max_delay + 1> slots_;
    std::vector<std::vector<Tick>> last_arrival_;  // [src][dst], lost messages included
    SendObserver send_observer_;
};

}  // namespace kernel
