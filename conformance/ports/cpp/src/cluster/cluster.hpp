// The cluster loop that zab, raft and paxos share: the nodes, the network and the client
// ("Cluster loop").
#pragma once

#include "cluster/faults.hpp"
#include "cluster/parameters.hpp"
#include "events.hpp"
#include "little_endian.hpp"
#include "message_queue.hpp"

#include <concepts>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cluster {

template <typename Node>
using Network = kernel::MessageQueue<typename Node::Message>;

// The cluster's interface to a protocol. A node's messages enter the network immediately.
template <typename N>
concept Member = requires(N node, const N& view, Tick t, std::string& out, events::Log& log) {
    requires std::constructible_from<N, NodeId, const Parameters&, Network<N>&>;
    { N::links } -> std::convertible_to<kernel::Links>;
    { N::magic } -> std::convertible_to<std::string_view>;
    { N::command } -> std::convertible_to<std::string_view>;  // payload prefix, before the number
    node.on_tick(t);
    node.receive(NodeId{}, typename N::Message{}, t);
    // Submits a client command. The node must be a leader.
    node.propose(std::string{}, t);
    // The node's rank as a leader, or nullopt if it doesn't accept commands. Commands go to the
    // leader with the highest rank.
    { *view.leads_as() } -> std::totally_ordered;
    // The node's part of the canonical dump.
    view.append_dump(out);
    // For the event log: start logging the node's events, and describe a message.
    node.observe(log);
    { N::describe(typename N::Message{}) } -> std::same_as<events::Described>;
};

// Unless `observable` is set, the delivery loop is compiled without event logging.
template <Member Node, bool observable = false>
class Cluster {
public:
    explicit Cluster(const Parameters& parameters)
        : rounds_(parameters.rounds),
          proposals_(parameters.proposals),
          requests_(parameters.requests),
          faults_(parameters),
          network_(parameters.seed, parameters.nodes, Node::links) {
        nodes_.reserve(parameters.nodes);
        for (NodeId id = 0; id < parameters.nodes; ++id) {
            nodes_.emplace_back(id, parameters, network_);
        }
    }

    // Not copyable, because the nodes hold references to `network_`.
    Cluster(const Cluster&) = delete;
    Cluster& operator=(const Cluster&) = delete;

    // Reports all events from now on.
    void observe(events::Log& log)
        requires observable
    {
        log_ = &log;
        network_.on_send([this](std::uint32_t seq, NodeId src, NodeId dst,
                                const typename Node::Message& message) {
            emit("sent", seq, {src, dst}, message);
        });
        for (Node& node : nodes_) {
            node.observe(log);
        }
    }

    // Runs the next tick; there are `rounds` of them.
    void step() {
        schedule();
        inject();
        deliver();
        for (Node& node : nodes_) {
            node.on_tick(now_);
        }
        ++now_;
    }

    std::span<const Node> nodes() const { return nodes_; }

    // The bytes that are hashed ("Canonical dump").
    std::string dump() const {
        std::string out(Node::magic);
        kernel::append_length(out, nodes_.size());
        for (const Node& node : nodes_) {
            node.append_dump(out);
        }
        return out;
    }

private:
    void schedule() {
        // Proposals fall due in order, so only the next one needs checking.
        const auto due = [this](std::uint64_t i) { return (i + 1) * rounds_ / (proposals_ + 1); };
        while (scheduled_ < proposals_ && due(scheduled_) == now_) {
            ++scheduled_;
        }
        while (requested_ < requests_.size() && requests_[requested_] == now_) {
            ++requested_;
        }
    }

    void inject() {
        const std::uint64_t due = scheduled_ + requested_;
        if (injected_ == due) {
            return;
        }
        Node* const leader = find_leader();
        if (leader == nullptr) {
            return;
        }
        for (; injected_ < due; ++injected_) {
            leader->propose(std::string(Node::command) + std::to_string(injected_), now_);
        }
    }

    void deliver() {
        network_.deliver(now_, [this](std::uint32_t seq, NodeId src, NodeId dst,
                                      const typename Node::Message& message) {
            const bool lost = faults_.loses({src, dst}, now_);
            if constexpr (observable) {
                emit(lost ? "lost" : "delivered", seq, {src, dst}, message);
            }
            if (!lost) {
                nodes_[dst].receive(src, message, now_);
            }
        });
    }

    void emit(std::string_view kind, std::uint32_t seq, Link link, const typename Node::Message& message) {
        if (log_ == nullptr) {
            return;
        }
        auto [type, contents] = Node::describe(message);
        log_->emit(now_, kind,
                   {{"seq", seq},
                    {"from", link.src},
                    {"to", link.dst},
                    {"type", type},
                    {"contents", std::move(contents)}});
    }

    Node* find_leader() {
        Node* leader = nullptr;
        for (Node& node : nodes_) {
            // On a tie, keep the lowest id. nullopt compares below every rank.
            if (node.leads_as() > (leader == nullptr ? std::nullopt : leader->leads_as())) {
                leader = &node;
            }
        }
        return leader;
    }

    std::uint64_t rounds_;
    std::uint64_t proposals_;
    std::vector<std::uint32_t> requests_;
    Faults faults_;
    Network<Node> network_;
    std::vector<Node> nodes_;
    Tick now_ = 0;
    events::Log* log_ = nullptr;
    // Commands are numbered in scheduling order, so the pending queue is just the range from
    // `injected_` up to `scheduled_ + requested_`.
    std::uint64_t scheduled_ = 0;
    std::size_t requested_ = 0;
    std::uint64_t injected_ = 0;
};

}  // namespace cluster
