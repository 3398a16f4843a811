// The parameters of a kv scenario (kv.md, "Parameters").
#pragma once

#include "flags.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string_view>

namespace kv {

using ReplicaId = std::uint32_t;

inline constexpr std::size_t replica_count = 5;

// The scenario `partition`: `ids` are cut off before operation `from`, and healed before `until`.
struct Cut {
    std::set<ReplicaId> ids;
    std::uint32_t from;
    std::uint32_t until;
    bool stops_at_heal;  // `--stop heal`: the run ends when heal() has returned
};

struct Parameters {
    std::uint64_t seed;
    std::uint32_t ops;
    std::uint32_t keys;
    std::optional<Cut> cut;  // none in the scenario `default`
    ReplicaId replica;

    bool ends_at_heal() const { return cut && cut->stops_at_heal && cut->until < ops; }
    // The number of iterations of the run.
    std::uint32_t steps() const { return ends_at_heal() ? cut->until + 1 : ops; }
};

inline constexpr std::array<std::string_view, 9> flag_names = {
    "--seed", "--ops", "--keys", "--scenario",
    "--cut", "--cut-from", "--cut-until", "--replica", "--stop"};

// Throws cli::FlagError if the specification doesn't allow a value.
Parameters parse_parameters(const cli::Flags& flags);

}  // namespace kv
