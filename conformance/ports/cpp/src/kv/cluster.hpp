// Five replicas under a fixed leader, and the workload that drives them (kv.md, "Operations", "Workload").
#pragma once

#include "events.hpp"
#include "kv/parameters.hpp"
#include "kv/replica.hpp"
#include "splitmix64.hpp"

#include <array>
#include <cstdint>
#include <set>
#include <span>

namespace kv {

class Cluster {
public:
    void partition(const std::set<ReplicaId>& ids) { partitioned_ = ids; }
    void heal();

    // Replicates an operation, and returns whether it was committed.
    bool propose(Op op);

    std::span<const Replica, replica_count> replicas() const { return replicas_; }

    static constexpr ReplicaId leader_id = 0;

private:
    static constexpr std::size_t quorum = replica_count / 2 + 1;

    bool is_partitioned(ReplicaId id) const { return partitioned_.contains(id); }

    std::array<Replica, replica_count> replicas_;
    std::set<ReplicaId> partitioned_;
    std::uint64_t next_log_idx_ = 1;
};

class Workload {
public:
    explicit Workload(const Parameters& parameters);

    // Reports all events from now on.
    void observe(events::Log& log) { log_ = &log; }

    // Runs the next iteration; there are Parameters::steps() of them.
    void step();

    std::span<const Replica, replica_count> replicas() const { return cluster_.replicas(); }

private:
    Op draw_op();
    void propose_and_emit(const Op& op);

    std::uint32_t keys_;
    std::optional<Cut> cut_;
    kernel::SplitMix64 rng_;
    Cluster cluster_;
    std::uint32_t i_ = 0;
    events::Log* log_ = nullptr;
};

}  // namespace kv
