#pragma once

#include "flags.hpp"
#include "kv/cluster.hpp"
#include "kv/dump.hpp"
#include "kv/parameters.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

inline std::string kv_dump(const std::vector<std::string>& flags) {
    const std::vector<std::string_view> words(flags.begin(), flags.end());
    const kv::Parameters parameters = kv::parse_parameters(cli::Flags(words, kv::flag_names));
    kv::Workload workload(parameters);
    for (std::uint32_t i = 0; i < parameters.steps(); ++i) workload.step();
    return kv::snapshot(workload.replicas()[parameters.replica]);
}
