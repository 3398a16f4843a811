// A log that is cheap to copy, so that messages can carry one.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace kernel {

// A prefix of a vector that copies share. The vector only grows, so appending never affects another
// copy, such as the log in a message. A log copies its prefix only if it appends an entry that
// differs from the one already at that position.
template <typename Entry>
class SharedLog {
public:
    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    std::span<const Entry> entries() const { return {entries_->data(), size_}; }

    void append(Entry entry) {
        const bool at_end = size_ == entries_->size();
        if (!at_end && (*entries_)[size_] == entry) {
            ++size_;
            return;
        }
        if (!at_end) {
            const auto own = entries();
            entries_ = std::make_shared<std::vector<Entry>>(own.begin(), own.end());
        }
        entries_->push_back(std::move(entry));
        ++size_;
    }

private:
    std::shared_ptr<std::vector<Entry>> entries_ = std::make_shared<std::vector<Entry>>();
    std::size_t size_ = 0;
};

}  // namespace kernel
