meta:
  id: raft
  endian: le
seq:
  - id: magic
    contents: DSERAFT1
    -assay-culprit: The magic must be DSERAFT1, eight bytes without a NUL.
  - id: node_count
    type: u4
    -assay-culprit: node_count is a u32 that equals --nodes. Check its width, and how the flag is parsed.
  - id: nodes
    type: nodes
    repeat: expr
    repeat-expr: node_count
types:
  nodes_log:
    seq:
      - id: term
        type: u8
        -assay-culprit: An entry keeps the term of the leader that created it. Check the timing of elections and commands, that RequestVote compares logs, and that AppendEntries checks prev_term and replaces conflicts.
      - id: payload_len
        type: u4
        doc: 0 for a no-op
        -assay-culprit: The payloads are cmd-0, cmd-1 and so on (not p00), without a NUL; a no-op's is empty. Check the schedule, and whether a command was lost or repeated.
      - id: payload
        type: str
        size: payload_len
        encoding: ASCII
        doc: 'ASCII: the client command, cmd-0, cmd-1, …; empty for a no-op'
        -assay-culprit: The payloads are cmd-0, cmd-1 and so on (not p00), without a NUL; a no-op's is empty. Check the schedule, and whether a command was lost or repeated.
  nodes:
    seq:
      - id: id
        type: u4
        doc: nodes are in ascending id order
        -assay-culprit: Nodes are written in ascending id order, from 0. Check for an unsorted map, or an earlier field that is missing, extra or the wrong size.
      - id: current_term
        type: u8
        -assay-culprit: 'Each election raises the term, so check the heartbeats and the timer: 150 + splitmix64(seed ^ id ^ t) % 150 ticks, reset by an election, a granted vote, AppendEntries or a higher term. If nobody leads, check how votes are granted, counted and delivered. If nearly everything differs, check that splitmix64''s first multiplier ends in E7B5, despite the course''s unit test.'
      - id: voted_for
        type: s8
        doc: -1 = none
        -assay-culprit: This field depends on whose timer expires first, so start with the random numbers, the timer and message delivery. The bug may also be in RequestVote, or in clearing the vote, which only a higher term does. Write the i64 -1, not 0, if the node hasn't voted.
      - id: role
        type: u1
        enum: nodes_role
        doc: Follower = 0, Candidate = 1, Leader = 2
        -assay-culprit: Check the enum values (Follower = 0, Candidate = 1, Leader = 2), the timer, and how votes are delivered and counted. A node steps down on a higher term, even in a reply, and a candidate also on AppendEntries of its own term. Two leaders are valid while one is cut off.
      - id: commit_index
        type: u8
        -assay-culprit: After propose and each successful reply, advance_commit commits up to the last current-term entry that a majority (counting the leader) has. Followers learn of it from the next AppendEntries, even an empty one. If the logs are wrong too, start with the schedule, how the loop finds the leader, and replication.
      - id: log_len
        type: u4
        -assay-culprit: Check the schedule, that commands wait for a leader, and that it adds a no-op only when needed. Every AppendEntries, even a heartbeat, carries the entries after next_index, and followers truncate only at a conflict. A success sets next_index to match_index; a rejection decrements it and resends at once.
      - id: log
        type: nodes_log
        repeat: expr
        repeat-expr: log_len
enums:
  nodes_role:
    '0': follower
    '1': candidate
    '2': leader
