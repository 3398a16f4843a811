#include "events.hpp"

namespace events {
namespace {

void append_text(std::string& out, std::string_view text) { out.append("\"").append(text).append("\""); }

void append_value(std::string& out, std::uint64_t number) { out += std::to_string(number); }
void append_value(std::string& out, bool truth) { out += truth ? "true" : "false"; }
void append_value(std::string& out, std::string_view text) { append_text(out, text); }
void append_value(std::string& out, std::nullptr_t) { out += "null"; }
void append_value(std::string& out, const Object& object);

void append_members(std::string& out, const Object& members) {
    for (const auto& [name, value] : members) {
        if (out.back() != '{') {
            out += ',';
        }
        append_text(out, name);
        out += ':';
        std::visit([&out](const auto& specific) { append_value(out, specific); }, value);
    }
}

void append_value(std::string& out, const Object& object) {
    out += '{';
    append_members(out, object);
    out += '}';
}

}  // namespace

void Log::emit(Tick t, std::string_view kind, const Object& members) {
    lines_ += '{';
    append_members(lines_, {{"kind", kind}, {"tick", t}});
    append_members(lines_, members);
    lines_ += "}\n";
}

void Observer::emit(Tick t, std::string_view kind, const Object& members) const {
    Object all{{"node", id_}};
    all.insert(all.end(), members.begin(), members.end());
    log_->emit(t, kind, all);
}

void Observer::timer(Tick t, std::string_view name) const {
    if (log_ != nullptr) {
        emit(t, "timer", {{"timer", name}});
    }
}

}  // namespace events
