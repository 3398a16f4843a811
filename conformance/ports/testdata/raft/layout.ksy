meta:
  id: raft
  endian: le
seq:
  - id: magic
    contents: DSERAFT1
    -assay-culprit: The magic must be DSERAFT1, eight bytes without a NUL.
  - id: node_count
    type: u4
    -assay-culprit: Check that --nodes is parsed correctly.
  - id: nodes
    type: nodes
    repeat: expr
    repeat-expr: node_count
types:
  nodes_log:
    seq:
      - id: term
        type: u8
        -assay-culprit: RequestVote must check that the candidate's log is up to date, and AppendEntries must check prev_term.
      - id: payload_len
        type: u4
        doc: 0 for a no-op
        -assay-culprit: The payload is cmd-<i>, not p<i> with two digits, and has no NUL. A no-op has an empty payload.
      - id: payload
        type: str
        size: payload_len
        encoding: ASCII
        doc: 'ASCII: the client command, cmd-0, cmd-1, …; empty for a no-op'
        -assay-culprit: The payload is cmd-<i>, not p<i> with two digits, and has no NUL. A no-op has an empty payload.
  nodes:
    seq:
      - id: id
        type: u4
        doc: nodes are in ascending id order
        -assay-culprit: The nodes aren't sorted by id (check for map iteration), or an earlier field is missing, extra or the wrong size.
      - id: current_term
        type: u8
        -assay-culprit: The election timer must run for 150 + splitmix64(seed ^ id ^ t) % 150 ticks. Reset it on a granted vote, on AppendEntries and when stepping down. If nearly everything differs, check that the first multiplier of splitmix64 ends in E7B5, despite the course's unit test.
      - id: voted_for
        type: s8
        doc: -1 = none
        -assay-culprit: 'Write the i64 -1, not 0, if the node hasn''t voted. Clear the vote on a higher term (become_follower), but not on an AppendEntries of the same term. Learning of a term doesn''t count as voting in it. The bug is often outside the protocol: check the random numbers, the message delays and which links are cut.'
      - id: role
        type: u1
        enum: nodes_role
        doc: Follower = 0, Candidate = 1, Leader = 2
        -assay-culprit: 'Check the enum values: Follower = 0, Candidate = 1, Leader = 2. A node must step down on a higher term, even in a reply. So must a candidate that gets an AppendEntries of its own term. Two leaders, or a leader and a candidate, are valid while one of them is cut off.'
      - id: commit_index
        type: u8
        -assay-culprit: propose must call advance_commit (for a single node). The majority includes the leader, and only entries of the current term count. Followers learn of a commit from the next AppendEntries, even one without entries.
      - id: log_len
        type: u4
        -assay-culprit: Truncate only at the first conflict, then append the rest. Every AppendEntries, even a heartbeat, carries the entries from next_index on. After a rejection, decrement next_index and resend at once. After a success, set it to match_index. If a leader's log is off by one entry, check that the no-op is appended at a heartbeat, and only when needed.
      - id: log
        type: nodes_log
        repeat: expr
        repeat-expr: log_len
enums:
  nodes_role:
    '0': follower
    '1': candidate
    '2': leader
