import { HINTS, NO_HINT } from "../../lab_folder/offsets/test_messages.ts";
import { cmakeSetup, MAIN_MACRO } from "./cmake_setup.ts";
import { BODY_MARK, type TestLanguage } from "./test_language.ts";

export const cpp: TestLanguage = {
  file: "assay_test.cpp",
  projectFile: "CMakeLists.txt",
  stub: "dump",
  setup: cmakeSetup,
  head: (_, lab) => `//go:build ignore

// The line above lets a Go test share this folder.
// Build this file as a separate program. Without the macro it is empty, so its main can't replace that of other tests.
#ifndef ${MAIN_MACRO}
#pragma message("Assay's test doesn't run in this program. Build it separately, with -D${MAIN_MACRO}.")
#else

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

using Words = std::vector<std::string>;
static int check(const std::string& lab, std::string (*run)(const Words&));

// Throw this to reject an input file. Any other exception is a crash.
struct AssayRejection : std::runtime_error {
    using std::runtime_error::runtime_error;
};

// Returns your program's dump for a case's flags.
// If cases are input files, the only flag is the file's path. To reject the file, throw AssayRejection("why").
static std::string dump([[maybe_unused]] const Words& flags) {
    std::cerr << "fill in dump\\n";
    std::exit(1);
}

// The lab's folder is relative to the working directory.
int main(int argc, char* argv[]) { return check(argc > 1 ? argv[1] : ${lab}, dump); }

`,
  body: String.raw`${BODY_MARK}

// Included here, because exporting again doesn't update the top of the file.
#include <random>

// Not assert(), which release builds leave out.
static void require(bool holds, const std::string& message) {
    if (holds) return;
    std::cout << message << '\n';
    std::exit(1);
}

static std::string read_file(const std::string& path, const std::string& remedy = "") {
    std::ifstream file(path, std::ios::binary);
    require(file.is_open(), "can't read " + path + remedy);
    return {std::istreambuf_iterator<char>(file), {}};
}

static std::string checksum(const std::string& bytes) {
    std::uint32_t sum = 1;
    for (char c : bytes) sum = c == '\r' ? sum : sum * 65599 + static_cast<unsigned char>(c);
    return std::to_string(sum);
}

static std::string value(const std::string& all, std::size_t start, std::size_t end, const std::string& kind) {
    std::string bytes = all.substr(start, end - start), hex, text;
    if (kind.substr(1) == "le" && end <= all.size()) std::reverse(bytes.begin(), bytes.end());
    for (char c : bytes) {
        const std::string digits{"0123456789abcdef"[c >> 4 & 15], "0123456789abcdef"[c & 15]};
        hex += digits;
        text += c >= ' ' && c <= '~' ? std::string(1, c) : "\\x" + digits;
    }
    if (kind == "text") return '"' + text + '"';
    if (kind == "hex" || end > all.size()) return '[' + hex + ']';
    const std::uint64_t number = std::stoull(hex, nullptr, 16), unused = 64 - 8 * bytes.size();
    return kind[0] == 'u' ? std::to_string(number) : std::to_string(static_cast<std::int64_t>(number << unused) >> unused);
}

// Clears may_follow_course if the difference points to an encoding bug.
static std::string describe(const std::string& lab, const std::vector<Words>& rows, std::size_t i, const std::string& actual, const std::string& expected, bool& may_follow_course) {
    std::size_t at = 0;
    while (at < actual.size() && at < expected.size() && actual[at] == expected[at]) ++at;
    const auto field_at = [&](std::size_t offset) {
        std::size_t row = i + 1;
        while (offset < std::stoul(rows.at(row).at(1)) || offset >= std::stoul(rows[row].at(2))) ++row;
        return rows[row];
    };
    const Words field = field_at(at), magic = field_at(0);
    const std::size_t field_start = std::stoul(field[1]), magic_end = std::stoul(magic[2]);
    const auto start = std::max<std::size_t>(field_start + 16, at) - 16;
    const auto end = std::min<std::size_t>(std::stoul(field[2]), at + 16);
    std::string hint = rows.at(std::stoul(field.at(5))).at(1);
    // One dump is the other with bytes inserted in a single place.
    const auto rest = static_cast<std::ptrdiff_t>(std::min(actual.size(), expected.size()) - at);
    const bool is_spliced = std::equal(actual.end() - rest, actual.end(), expected.end() - rest);
    if (at < magic_end || is_spliced) may_follow_course = false;
    const std::string got = value(actual, start, end, field[3]), want = value(expected, start, end, field[3]);
    // The field is a list's count, and the dump grew or shrank by at least that many elements.
    const double growth = static_cast<double>(actual.size()) - static_cast<double>(expected.size());
    const bool is_counted = field.size() > 6 && end <= actual.size() && growth / (std::stod(got) - std::stod(want)) >= std::stod(field[6]);
    if (actual.size() == expected.size()) {
        const std::string bytes = actual.substr(start, end - start);
        if ((field[3][0] == 'u' || field[3][0] == 's') && std::string(bytes.rbegin(), bytes.rend()) == expected.substr(start, end - start)) {
            hint = "${HINTS.reversed}";
            may_follow_course = false;
        }
    } else if (magic.at(3) == "text" && magic_end <= at && actual.rfind(expected.substr(0, at + 1).insert(magic_end, 1, '\0'), 0) == 0) {
        hint = "${HINTS.nul} " + magic.at(4) + '.';
        may_follow_course = false;
    } else if (at < expected.size() && !is_counted) {
        const std::string other = at < actual.size() && hint != "${NO_HINT}" ? " ${HINTS.otherwise} " + hint : "";
        hint = at == actual.size() ? "${HINTS.short}"
                                   : "${HINTS.moved}";
        if (field_start > 0) hint += " ${HINTS.widths} " + field_at(field_start - 1).at(4) + '.';
        hint += other;
    }
    const auto saved = std::filesystem::temp_directory_path() / ("assay-" + checksum(actual) + ".bin");
    std::string options = rows.at(i - 1).at(1);
    if (options.rfind("--lab ", 0) != 0) options = "--lab '" + std::filesystem::absolute(lab).string() + "' " + options;
    std::ostringstream out;
    out << "first divergence at 0x" << std::hex << at << std::dec << ", " << field.at(4) << " is "
        << got << ", expected " << want
        << "\nsize   " << actual.size() << " bytes, expected " << expected.size()
        << "\nhint   " << hint
        << "\ncause  assay verify " << options << " '" << saved.string() << '\'';
    if (!(std::ofstream(saved, std::ios::binary) << actual)) out << "\ncan't write " << saved;
    return out.str();
}

static bool matches(const char* part, const char* name) {
    if (*part == '*') return matches(part + 1, name) || (*name && matches(part, name + 1));
    return *part == *name && (!*part || matches(part + 1, name + 1));
}

// Collects the files that match a glob whose segments each end with a slash. Skips symlink cycles.
static void find_files(const std::string& path, const std::string& pattern, std::set<std::filesystem::path> above, Words& found) {
    const bool is_folder = std::filesystem::is_directory(path);
    if (!is_folder && pattern.empty()) found.push_back(path);
    if (!is_folder || pattern.empty()) return;
    const std::string part = pattern.substr(0, pattern.find('/')), rest = pattern.substr(part.size() + 1);
    if (part == "**") find_files(path, rest, above, found);
    if (!above.insert(std::filesystem::canonical(path)).second) return;
    std::set<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(path)) names.insert(entry.path().filename().string());
    for (const std::string& name : names) {
        // macOS stores the attributes of NAME in ._NAME.
        if (rest.empty() && name.rfind("._", 0) == 0 && part.rfind("._", 0) != 0 && names.count(name.substr(2)) > 0) continue;
        if (name[0] == '.' && (part == "*" || part == "**")) continue;
        if (matches(part.c_str(), name.c_str())) find_files(path + '/' + name, part == "**" ? pattern : rest, above, found);
    }
}

// Fails if the table is truncated, or the lab has changed since it was written.
static void require_current(const std::string& lab, const std::vector<Words>& rows) {
    long cases = 0, missing = 0, total = 0;
    for (const Words& row : rows) {
        cases += row[0] == "case";
        missing += row[0] == "missing";
        if (row[0] == "total") total = std::atol(row.back().c_str());
    }
    require(cases > 0, lab + "/golden/offsets.tsv has no cases " + rows[0][0]);
    // A merge can add cases without raising the total.
    require(total > 0 && total <= cases + missing, lab + "/golden/offsets.tsv is incomplete; run assay export --lab " + lab);
    std::set<std::string> known;
    for (const Words& row : rows) {
        if (row[0] == "file" || row[0] == "unused") known.insert(lab + '/' + row.at(1));
        if (row[0] == "file") {
            const std::string path = lab + '/' + row[1];
            require(checksum(read_file(path)) == row.at(2), path + " has changed; restore it, or " + row.at(3));
        } else if (row[0] == "pattern") {
            Words found;
            find_files(lab, row.at(1) + '/', {}, found);
            for (const std::string& path : found) require(known.count(path) > 0, path + " is new; " + row.at(2));
        }
    }
}

// Runs a case and returns its dump, reading it from a file if a flag has the dump placeholder.
static std::string run_case(std::string (*run)(const Words&), Words flags) {
    const std::string mark = "{dump}";
    std::string path;
    for (std::string& flag : flags) {
        for (std::size_t at = 0; (at = flag.find(mark, at)) != std::string::npos; at += path.size()) {
            if (path.empty()) path = (std::filesystem::temp_directory_path() / "assay-").string() + std::to_string(std::random_device{}());
            flag.replace(at, mark.size(), path);
        }
    }
    std::string bytes = run(flags);
    if (path.empty()) return bytes;
    bytes = read_file(path);
    std::filesystem::remove(path);
    return bytes;
}

static int check(const std::string& lab, std::string (*run)(const Words&)) {
    std::vector<Words> rows{{""}};
    const std::string table = read_file(lab + "/golden/offsets.tsv", "; run assay export --lab " + lab);
    for (char c : table) {
        if (c == '\n') rows.push_back({""});
        else if (c == '\t') rows.back().emplace_back();
        else if (c != '\r') rows.back().back() += c;
    }
    require_current(lab, rows);
    // A program with an uncaught exception aborts, which is exit code 134.
    const bool may_abort = std::count(rows.begin(), rows.end(), Words{"rejection-code", "134"}) > 0;
    int exit_code = 0;
    bool may_follow_course = true;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const Words& row = rows[i];
        if (row[0] == "note") std::cout << row.at(1) << '\n';
        if (row[0] != "case") continue;
        require(row.size() >= 5, lab + "/golden/offsets.tsv is damaged");
        const std::string &name = row[1], &file = row[2], &input = row[3];
        Words flags(row.begin() + 5, row.end());
        if (!input.empty()) flags.push_back(lab + '/' + input);
        std::cout << name << ": " << std::flush;
        std::string failure, success = "ok";
        try {
            const std::string actual = input.empty() ? run_case(run, flags) : run(flags);
            const std::string expected = file.empty() ? "" : read_file(lab + '/' + file);
            if (file.empty()) failure = "accepted, but it must be rejected";
            else if (actual != expected) failure = describe(lab, rows, i, actual, expected, may_follow_course);
        } catch (const AssayRejection& error) {
            (file.empty() ? success : failure) = std::string("rejected: ") + error.what();
            may_follow_course = false;
        } catch (const std::exception& error) {
            if (file.empty() && may_abort) success = std::string("rejected: ") + error.what();
            else failure = std::string("threw ") + error.what() + (file.empty() ? "; to reject an input, throw AssayRejection" : "");
            may_follow_course = false;
        }
        std::cout << (failure.empty() ? success : failure) << '\n';
        if (failure.empty()) continue;
        exit_code = 1;
        if (std::count(rows.begin(), rows.end(), Words{"beyond-course", name}) == 0) may_follow_course = false;
    }
    for (const Words& row : rows) {
        if (row[0] == "course" && exit_code != 0 && may_follow_course) std::cout << "course " << row.at(1) << '\n';
        if (row[0] != "missing") continue;
        std::cout << row.at(1) << '\n';
        exit_code = 1;
    }
    return exit_code;
}

#endif
`,
};
