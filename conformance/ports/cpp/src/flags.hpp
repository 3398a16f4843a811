// The command line of all four programs: `--flag value` pairs, and at most one output flag.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace cli {

// An invalid command line (exit 2). The message names the flag and what was expected.
class FlagError : public std::runtime_error {
public:
    FlagError(std::string_view flag, std::string_view problem)
        : std::runtime_error(std::string(flag) + ": " + std::string(problem)) {}
};

// One or more ASCII digits, nothing else, in range. Leading zeros are fine.
std::optional<std::uint64_t> parse_u64(std::string_view word);
std::optional<std::uint32_t> parse_u32(std::string_view word);

// Parses comma-separated numbers. Returns nullopt if one is invalid or the list is empty.
std::optional<std::vector<std::uint32_t>> parse_u32_list(std::string_view word);

class Flags {
public:
    // Splits `words` into flags and values; the getters validate the values. `known` lists the
    // lab's flags. The output flags are always allowed.
    Flags(std::span<const std::string_view> words, std::span<const std::string_view> known);

    bool has(std::string_view flag) const { return values_.contains(flag); }

    // The value of a required flag.
    std::string_view value(std::string_view flag) const;
    std::uint64_t u64(std::string_view flag) const;
    std::uint32_t u32(std::string_view flag, std::uint32_t min = 0,
                      std::uint32_t max = UINT32_MAX) const;

    // The error for a flag with an invalid value.
    FlagError refusal(std::string_view flag, std::string_view expected) const;

private:
    std::map<std::string_view, std::string_view> values_;
};

// What to print, and after how many steps (ticks, operations) of the run.
struct Output {
    enum class Form { hash, dump, digests, events };

    Form form;
    std::uint32_t steps;
    std::uint32_t first = 0;  // the first step whose events are printed
};

// `steps_flag` is the flag that gave `steps`, the length of the whole run.
Output parse_output(const Flags& flags, std::string_view steps_flag, std::uint32_t steps);

}  // namespace cli
