#include "events.hpp"
#include "kv/cluster.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

namespace kv {
namespace {

std::string decimal(std::string_view little_endian) {
    std::uint64_t value = 0;
    for (auto byte = little_endian.rbegin(); byte != little_endian.rend(); ++byte) {
        value = value << 8 | static_cast<unsigned char>(*byte);
    }
    return std::to_string(value);
}

}  // namespace

void Workload::propose_and_emit(const Op& op) {
    const bool committed = cluster_.propose(op);
    const auto emit = [&](const events::Member& operation, const events::Member& key,
                          const events::Member& value) {
        log_->emit(i_, "proposed",
                   {{"node", Cluster::leader_id}, operation, key, value, {"committed", committed}});
    };
    if (const Put* const put = std::get_if<Put>(&op)) {
        const std::string value = decimal(put->value);
        emit({"operation", "Put"}, {"key", put->key}, {"value", value});
    } else {
        emit({"operation", "Del"}, {"key", std::get<Del>(op).key}, {"value", nullptr});
    }
}

}  // namespace kv
