meta:
  id: paxos
  endian: le
seq:
  - id: magic
    contents: DSEPAX01
    -assay-culprit: The magic must be DSEPAX01, eight bytes without a NUL.
  - id: node_count
    type: u4
    -assay-culprit: It can't differ if --nodes is read correctly.
  - id: nodes
    type: nodes
    repeat: expr
    repeat-expr: node_count
types:
  nodes_promised:
    seq:
      - id: round
        type: u4
        -assay-culprit: Prepare or Accept doesn't check b >= promised, or doesn't raise promised. promised never goes down. A Nack raises it too.
      - id: proposer
        type: u4
        -assay-culprit: Prepare or Accept doesn't check b >= promised, or doesn't raise promised. promised never goes down. A Nack raises it too.
  nodes_my_ballot:
    seq:
      - id: round
        type: u4
        -assay-culprit: The next round must be max(my_ballot.round, promised.round) + 1. Ballots compare by round first, then by proposer.
      - id: proposer
        type: u4
        -assay-culprit: The next round must be max(my_ballot.round, promised.round) + 1. Ballots compare by round first, then by proposer.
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
        -assay-culprit: The slots aren't sorted (Go maps), or sorted as text instead of as numbers. If a slot below others is missing, its gap wasn't filled with a no-op.
      - id: ballot
        type: nodes_accepts_ballot
      - id: value_len
        type: u4
        -assay-culprit: Recovery did not take the value of the highest accepted ballot.
      - id: value
        type: str
        size: value_len
        encoding: ASCII
        doc: 'ASCII: a client''s value, val-0, val-1, …; a no-op is empty'
        -assay-culprit: Recovery did not take the value of the highest accepted ballot.
  nodes_learned:
    seq:
      - id: slot
        type: u8
        doc: in ascending order, from 0
        -assay-culprit: The slots aren't sorted (Go maps), or sorted as text instead of as numbers. If a slot below others is missing, its gap wasn't filled with a no-op.
      - id: value_len
        type: u4
        -assay-culprit: It was decided by less than a quorum of distinct acceptors of this ballot, or it was overwritten. A learned value never changes.
      - id: value
        type: str
        size: value_len
        encoding: ASCII
        doc: 'ASCII: a client''s value, val-0, val-1, …; a no-op is empty'
        -assay-culprit: It was decided by less than a quorum of distinct acceptors of this ballot, or it was overwritten. A learned value never changes.
  nodes:
    seq:
      - id: id
        type: u4
        doc: nodes are in ascending id order
        -assay-culprit: The nodes aren't sorted by id, or the bytes before them are too many or too few.
      - id: promised
        type: nodes_promised
      - id: role
        type: u1
        enum: nodes_role
        doc: Follower = 0, Candidate = 1, Leader = 2
        -assay-culprit: 'The enum mapping: Follower = 0, Candidate = 1, Leader = 2. A leader that sees a higher ballot must step down.'
      - id: my_ballot
        type: nodes_my_ballot
      - id: accepts_len
        type: u4
        -assay-culprit: 'If it is too high: After an election, next_slot isn''t 1 + the highest slot in merged. Or a leader that is cut off got the values: they go to the leader with the highest ballot, not the lowest id. If it is too low: Values were dropped while there was no leader, the leader doesn''t accept its own proposals, or a gap wasn''t filled with a no-op.'
      - id: accepts
        type: nodes_accepts
        repeat: expr
        repeat-expr: accepts_len
        -assay-key: slot
      - id: learned_len
        type: u4
        -assay-culprit: 'If it is too low: Decided is not broadcast, CatchUp is missing or counts the learned slots instead of finding the first gap, or a Heartbeat does not repeat the undecided Accepts. If it is too high: a quorum is nodes/2 + 1 distinct acceptors of one ballot, and a follower learns by Decided, not by accepting.'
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
