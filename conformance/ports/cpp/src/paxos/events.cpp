#include "events.hpp"
#include "paxos/node.hpp"

#include <utility>
#include <variant>

namespace paxos {
namespace {

using events::Described;
using events::Object;

Object to_object(Ballot ballot) { return {{"round", ballot.round}, {"proposer", ballot.proposer}}; }

Described described(const Prepare& m) { return {"Prepare", {{"ballot", to_object(m.ballot)}}}; }

Described described(const Promise& m) {
    Object accepts{{"accepts_len", m.accepts->count()}, {"end_slot", m.accepts->end()}};
    return {"Promise", {{"ballot", to_object(m.ballot)}, {"accepts", std::move(accepts)}}};
}

Described described(const Accept& m) {
    Object proposal{{"ballot", to_object(m.ballot)}, {"slot", m.slot}, {"value", m.value}};
    return {"Accept", {{"proposal", std::move(proposal)}}};
}

Described described(const Accepted& m) {
    Object proposal{{"ballot", to_object(m.ballot)}, {"slot", m.slot}};
    return {"Accepted", {{"proposal", std::move(proposal)}}};
}

Described described(const Decided& m) {
    Object decision{{"slot", m.slot}, {"value", m.value}};
    return {"Decided", {{"decision", std::move(decision)}}};
}

Described described(const Heartbeat& m) {
    return {"Heartbeat", {{"ballot", to_object(m.ballot)}, {"first_unlearned", m.first_unlearned}}};
}

Described described(const CatchUp& m) {
    return {"CatchUp", {{"first_unlearned", m.first_unlearned}}};
}

Described described(const Nack& m) {
    return {"Nack", {{"ballot", to_object(m.ballot)}, {"promised", to_object(m.promised)}}};
}

}  // namespace

Described Node::describe(const Message& message) {
    return std::visit([](const auto& specific) { return described(specific); }, message);
}

}  // namespace paxos
