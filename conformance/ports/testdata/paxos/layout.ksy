meta:
  id: paxos
  endian: le
seq:
  - id: magic
    contents: DSEPAX01
    -assay-culprit: The magic must be DSEPAX01, eight bytes without a NUL.
  - id: node_count
    type: u4
    -assay-culprit: node_count is a u32 that equals --nodes. Check its width, and how the flag is parsed.
  - id: nodes
    type: nodes
    repeat: expr
    repeat-expr: node_count
types:
  nodes_promised:
    seq:
      - id: round
        type: u4
        -assay-culprit: This field depends on whose timer expires first, so start with the random numbers, the timer and message delivery. The bug may also be in start_election, Prepare, Accept, Heartbeat or Nack, which may raise promised but never lower it.
      - id: proposer
        type: u4
        -assay-culprit: This field depends on whose timer expires first, so start with the random numbers, the timer and message delivery. The bug may also be in start_election, Prepare, Accept, Heartbeat or Nack, which may raise promised but never lower it.
  nodes_my_ballot:
    seq:
      - id: round
        type: u4
        -assay-culprit: It is (0, 0) until start_election sets it to (max(my_ballot.round, promised.round) + 1, id). Check that formula, the timer, and that ballots compare by round, then proposer.
      - id: proposer
        type: u4
        -assay-culprit: It is (0, 0) until start_election sets it to (max(my_ballot.round, promised.round) + 1, id). Check that formula, the timer, and that ballots compare by round, then proposer.
  nodes_accepts_ballot:
    seq:
      - id: round
        type: u4
        -assay-culprit: An Accept stores its ballot if b >= promised, even for a recovered slot. Check that handler, recovery and the timing of elections.
      - id: proposer
        type: u4
        -assay-culprit: An Accept stores its ballot if b >= promised, even for a recovered slot. Check that handler, recovery and the timing of elections.
  nodes_accepts:
    seq:
      - id: slot
        type: u8
        doc: in ascending order, from 0
        -assay-culprit: The first value goes in slot 0, and slots are written in numerical order. Check next_slot, the sorting (Go maps), lost messages, and that no-ops fill gaps.
      - id: ballot
        type: nodes_accepts_ballot
      - id: value_len
        type: u4
        -assay-culprit: The values are val-0, val-1 and so on, without a NUL. Check the schedule, and which leader gets the value. If the leader changed, check that recovery picks the value with the highest ballot.
      - id: value
        type: str
        size: value_len
        encoding: ASCII
        doc: 'ASCII: a client''s value, val-0, val-1, …; a no-op is empty'
        -assay-culprit: The values are val-0, val-1 and so on, without a NUL. Check the schedule, and which leader gets the value. If the leader changed, check that recovery picks the value with the highest ballot.
  nodes_learned:
    seq:
      - id: slot
        type: u8
        doc: in ascending order, from 0
        -assay-culprit: The first value goes in slot 0, and slots are written in numerical order. Check next_slot, the sorting (Go maps), lost messages, and that no-ops fill gaps.
      - id: value_len
        type: u4
        -assay-culprit: A value is learned once a quorum accepts it under one ballot, and never changes. Check that quorum, and the slot and value in Decided.
      - id: value
        type: str
        size: value_len
        encoding: ASCII
        doc: 'ASCII: a client''s value, val-0, val-1, …; a no-op is empty'
        -assay-culprit: A value is learned once a quorum accepts it under one ballot, and never changes. Check that quorum, and the slot and value in Decided.
  nodes:
    seq:
      - id: id
        type: u4
        doc: nodes are in ascending id order
        -assay-culprit: Nodes are written in ascending id order, from 0. Check for an unsorted map, or an earlier field that is missing, extra or the wrong size.
      - id: promised
        type: nodes_promised
      - id: role
        type: u1
        enum: nodes_role
        doc: Follower = 0, Candidate = 1, Leader = 2
        -assay-culprit: 'Check the enum values: Follower = 0, Candidate = 1, Leader = 2. If they match, check the timer, how promises are counted, and stepping down for a higher ballot.'
      - id: my_ballot
        type: nodes_my_ballot
      - id: accepts_len
        type: u4
        -assay-culprit: 'If it is too high: Each value takes one slot. Check the schedule, that values go once to the leader with the highest ballot, and that a new leader''s next_slot is 1 + the highest slot in merged. If it is too low: Each value waits for a leader, which accepts it and broadcasts Accept. Check the schedule, how the loop finds the leader, Accept''s delivery and handler, and that no-ops fill gaps.'
      - id: accepts
        type: nodes_accepts
        repeat: expr
        repeat-expr: accepts_len
        -assay-key: slot
      - id: learned_len
        type: u4
        -assay-culprit: A slot is decided by nodes/2 + 1 distinct acceptors of one ballot. If the count is too low, check Accepted, Decided, CatchUp (from the first gap), and that heartbeats resend undecided Accepts. If the count is too high, check that quorum, and that followers learn only from Decided.
      - id: learned
        type: nodes_learned
        repeat: expr
        repeat-expr: learned_len
        -assay-key: slot
enums:
  nodes_role:
    '0': follower
    '1': candidate
    '2': leader
