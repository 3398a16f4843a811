#include "events.hpp"
#include "zab/node.hpp"

#include <cstdint>
#include <utility>
#include <variant>

namespace zab {
namespace {

using events::Described;
using events::Object;

Object to_object(Zxid zxid) { return {{"epoch", zxid.epoch}, {"counter", zxid.counter}}; }

Described described(const LookForLeader& m) {
    return {"LookForLeader",
            {{"epoch", m.epoch}, {"zxid", to_object(m.zxid)}, {"candidate", m.candidate}}};
}

Described described(const Vote& m) { return {"Vote", {{"leader", m.leader}}}; }

Object to_object(std::uint32_t epoch, const Freshness& freshness) {
    return {{"epoch", epoch},
            {"current_epoch", freshness.current_epoch},
            {"last_zxid", to_object(freshness.last_zxid)}};
}

Described described(const NewEpoch& m) { return {"NewEpoch", to_object(m.epoch, m.freshness)}; }

Described described(const AckEpoch& m) { return {"AckEpoch", to_object(m.epoch, m.freshness)}; }

Described described(const RejectEpoch& m) {
    return {"RejectEpoch", {{"accepted_epoch", m.accepted_epoch}}};
}

Described described(const NewLeader& m) {
    Object history{{"history_len", m.history.size()}, {"last_zxid", to_object(m.history.last_zxid())}};
    return {"NewLeader", {{"epoch", m.epoch}, {"history", std::move(history)}}};
}

Described described(const AckLeader& m) {
    return {"AckLeader", {{"epoch", m.epoch}, {"last_zxid", to_object(m.last_zxid)}}};
}

Described described(const Propose& m) {
    const auto& [zxid, payload] = m.transaction;
    return {"Propose", {{"transaction", Object{{"zxid", to_object(zxid)}, {"payload", payload}}}}};
}

Described described(const Ack& m) { return {"Ack", {{"zxid", to_object(m.zxid)}}}; }

Described described(const Commit& m) {
    return {"Commit", {{"epoch", m.epoch}, {"zxid", to_object(m.zxid)}}};
}

Described described(const Heartbeat& m) {
    return {"Heartbeat",
            {{"epoch", m.epoch},
             {"last_zxid", to_object(m.last_zxid)},
             {"last_committed", to_object(m.last_committed)}}};
}

Described described(const HeartbeatAck& m) {
    return {"HeartbeatAck", {{"epoch", m.epoch}, {"last_zxid", to_object(m.last_zxid)}}};
}

}  // namespace

Described Node::describe(const Message& message) {
    return std::visit([](const auto& specific) { return described(specific); }, message);
}

}  // namespace zab
