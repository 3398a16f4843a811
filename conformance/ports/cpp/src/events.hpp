// The event log: one line of JSON per event ("Events" in the contract).
#pragma once

#include "flags.hpp"
#include "message_queue.hpp"

#include <cstddef>
#include <cstdint>
#include <iostream>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace events {

using kernel::NodeId;
using kernel::Tick;

struct Member;

// A JSON object, with its fields in output order.
using Object = std::vector<Member>;

// A field of a JSON object. A string value must not need escaping.
struct Member {
    std::string_view name;
    std::variant<std::uint64_t, bool, std::string_view, std::nullptr_t, Object> value;
};

// A message's type and contents, for the event log.
struct Described {
    std::string_view type;
    Object contents;
};

class Log {
public:
    // Appends the line for an event. `members` are the fields after `kind` and `tick`.
    void emit(Tick t, std::string_view kind, const Object& members);

    // Returns the buffered lines, and clears the buffer.
    std::string take() { return std::exchange(lines_, {}); }

private:
    std::string lines_;
};

// Writes one node's events to the log. Converts to false unless the run is observed.
class Observer {
public:
    Observer() = default;
    Observer(Log& log, NodeId id) : log_(&log), id_(id) {}

    explicit operator bool() const { return log_ != nullptr; }

    // Logs an event; `members` follow the node's id. Call this only if the run is observed.
    void emit(Tick t, std::string_view kind, const Object& members) const;
    // Logs that a timer has expired, if the run is observed.
    void timer(Tick t, std::string_view name) const;

private:
    Log* log_ = nullptr;
    NodeId id_ = 0;
};

// Runs the simulation, and prints the events of the steps that `output` selects.
template <typename Simulation>
void print(Simulation& simulation, const cli::Output& output) {
    Log log;
    for (std::uint32_t step = 0; step < output.steps && std::cout; ++step) {
        if (step == output.first) {
            simulation.observe(log);
        }
        simulation.step();
        std::cout << log.take();
    }
}

}  // namespace events
