meta:
  id: raft
  endian: le
seq:
  - id: magic
    contents: DSERAFT1
    -assay-culprit: The magic must be DSERAFT1, eight bytes without a NUL.
  - id: node_count
    type: u4
    -assay-culprit: It can't differ if --nodes is read correctly.
  - id: nodes
    type: nodes
    repeat: expr
    repeat-expr: node_count
types:
  nodes_log:
    seq:
      - id: term
        type: u8
        -assay-culprit: The check that a candidate's log is up to date in RequestVote, or the check of prev_term in AppendEntries.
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
        -assay-culprit: The nodes aren't sorted by id (a map has its own order), or the bytes before them are too many or too few.
      - id: current_term
        type: u8
        -assay-culprit: 'The election timer: it runs for 150 + splitmix64(seed ^ id ^ t) % 150 ticks, and is reset by a granted vote, by an AppendEntries and when stepping down. If nearly everything differs, check the generator: its first multiplier ends with E7B5, whatever the course''s unit test says.'
      - id: voted_for
        type: s8
        doc: -1 = none
        -assay-culprit: No vote is the i64 -1, not 0, and become_follower clears the vote. Only a higher term does that, not an AppendEntries of the same term. A node that has only learned of a term hasn't voted in it.
      - id: role
        type: u1
        enum: nodes_role
        doc: Follower = 0, Candidate = 1, Leader = 2
        -assay-culprit: 'The enum mapping: Follower = 0, Candidate = 1, Leader = 2. A node must step down on a higher term, even in a reply, and a candidate on an AppendEntries of its own term. Two leaders, or a leader and a candidate, are valid while one of them is cut off.'
      - id: commit_index
        type: u8
        -assay-culprit: propose must call advance_commit (the n = 1 case). The majority for match_index includes the leader itself, and only entries of the current term count. Followers learn of a commit from the next AppendEntries, even one without entries.
      - id: log_len
        type: u4
        -assay-culprit: 'Only truncate at the first conflict, then append the rest. An AppendEntries carries the entries from next_index on, also as a heartbeat. After a refusal, next_index is one less, and the entries are sent again at once; after a success it is match_index. If a leader has one entry too many or too few, check the no-op: it is appended at a heartbeat, and only if it is needed.'
      - id: log
        type: nodes_log
        repeat: expr
        repeat-expr: log_len
enums:
  nodes_role:
    '0': follower
    '1': candidate
    '2': leader
