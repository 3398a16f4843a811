meta:
  id: paxos
  endian: le
seq:
  - id: magic
    contents: DSEPAX01
    -assay-culprit: The magic must be DSEPAX01, eight bytes without a NUL.
  - id: node_count
    type: u4
    -assay-culprit: Check that --nodes is parsed correctly.
  - id: nodes
    type: nodes
    repeat: expr
    repeat-expr: node_count
types:
  nodes_promised:
    seq:
      - id: round
        type: u4
        -assay-culprit: 'Prepare or Accept doesn''t check b >= promised, or doesn''t raise promised. A Nack must raise it too, and nothing may lower it. The bug is often outside the protocol: check the random numbers, the message delays and which links are cut.'
      - id: proposer
        type: u4
        -assay-culprit: 'Prepare or Accept doesn''t check b >= promised, or doesn''t raise promised. A Nack must raise it too, and nothing may lower it. The bug is often outside the protocol: check the random numbers, the message delays and which links are cut.'
  nodes_my_ballot:
    seq:
      - id: round
        type: u4
        -assay-culprit: The next round must be max(my_ballot.round, promised.round) + 1. Compare ballots by round, then by proposer.
      - id: proposer
        type: u4
        -assay-culprit: The next round must be max(my_ballot.round, promised.round) + 1. Compare ballots by round, then by proposer.
  nodes_accepts_ballot:
    seq:
      - id: round
        type: u4
        -assay-culprit: An Accept below promised was stored, or a recovered slot kept its old ballot.
      - id: proposer
        type: u4
        -assay-culprit: An Accept below promised was stored, or a recovered slot kept its old ballot.
  nodes_accepts:
    seq:
      - id: slot
        type: u8
        doc: in ascending order, from 0
        -assay-culprit: The slots aren't sorted (Go maps), or are sorted as strings. If a slot is skipped, the gap wasn't filled with a no-op.
      - id: ballot
        type: nodes_accepts_ballot
      - id: value_len
        type: u4
        -assay-culprit: Recovery didn't choose the value with the highest accepted ballot.
      - id: value
        type: str
        size: value_len
        encoding: ASCII
        doc: 'ASCII: a client''s value, val-0, val-1, …; a no-op is empty'
        -assay-culprit: Recovery didn't choose the value with the highest accepted ballot.
  nodes_learned:
    seq:
      - id: slot
        type: u8
        doc: in ascending order, from 0
        -assay-culprit: The slots aren't sorted (Go maps), or are sorted as strings. If a slot is skipped, the gap wasn't filled with a no-op.
      - id: value_len
        type: u4
        -assay-culprit: The value was decided without a quorum of distinct acceptors for one ballot, or it was overwritten after being learned.
      - id: value
        type: str
        size: value_len
        encoding: ASCII
        doc: 'ASCII: a client''s value, val-0, val-1, …; a no-op is empty'
        -assay-culprit: The value was decided without a quorum of distinct acceptors for one ballot, or it was overwritten after being learned.
  nodes:
    seq:
      - id: id
        type: u4
        doc: nodes are in ascending id order
        -assay-culprit: The nodes aren't sorted by id, or an earlier field is missing, extra or the wrong size.
      - id: promised
        type: nodes_promised
      - id: role
        type: u1
        enum: nodes_role
        doc: Follower = 0, Candidate = 1, Leader = 2
        -assay-culprit: 'Check the enum values: Follower = 0, Candidate = 1, Leader = 2. A leader that sees a higher ballot must step down.'
      - id: my_ballot
        type: nodes_my_ballot
      - id: accepts_len
        type: u4
        -assay-culprit: 'If it is too high: After an election, next_slot must be 1 + the highest slot in merged. Values must go to the leader with the highest ballot, not the lowest id, which may be cut off. If it is too low: Values were dropped while there was no leader, the leader doesn''t accept its own proposals, or a gap wasn''t filled with a no-op.'
      - id: accepts
        type: nodes_accepts
        repeat: expr
        repeat-expr: accepts_len
        -assay-key: slot
      - id: learned_len
        type: u4
        -assay-culprit: If it is too low, check that Decided is broadcast, that CatchUp is sent and starts at the first gap, and that heartbeats resend undecided Accepts. If it is too high, check that deciding needs nodes/2 + 1 distinct acceptors of one ballot, and that followers learn only from Decided.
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
