meta:
  id: zab
  endian: le
seq:
  - id: magic
    contents: DSEZAB01
    -assay-culprit: The magic must be DSEZAB01, not DSEZAB1 or DSEZAB02.
  - id: node_count
    type: u4
    -assay-culprit: Check that --nodes is parsed correctly.
  - id: nodes
    type: nodes
    repeat: expr
    repeat-expr: node_count
types:
  nodes_last_zxid:
    seq:
      - id: epoch
        type: u4
        -assay-culprit: A new epoch must reset the counter to 0, so that the first proposal has counter 1.
      - id: counter
        type: u4
        -assay-culprit: A new epoch must reset the counter to 0, so that the first proposal has counter 1.
  nodes_last_committed:
    seq:
      - id: epoch
        type: u4
        -assay-culprit: try_commit miscounts the quorum, or propose() doesn't call try_commit (which a single node needs).
      - id: counter
        type: u4
        -assay-culprit: try_commit miscounts the quorum, or propose() doesn't call try_commit (which a single node needs).
  nodes_history_zxid:
    seq:
      - id: epoch
        type: u4
        -assay-culprit: A zxid is the leader's epoch, then a counter that begins at 1 in each epoch and has no gaps. Broadcasts must go to the peers in ascending id order.
      - id: counter
        type: u4
        -assay-culprit: A zxid is the leader's epoch, then a counter that begins at 1 in each epoch and has no gaps. Broadcasts must go to the peers in ascending id order.
  nodes_history:
    seq:
      - id: zxid
        type: nodes_history_zxid
      - id: payload_len
        type: u4
        -assay-culprit: payload_len is a u32 that counts the payload's bytes, without a NUL. Broadcasts must go to the peers in ascending id order.
      - id: payload
        type: str
        size: payload_len
        encoding: ASCII
        doc: 'ASCII: the client command, zab-0, zab-1, …'
        -assay-culprit: A payload is zab- followed by the proposal number, starting at 0. If only the number is wrong, a proposal was lost or reordered. Broadcasts must go to the peers in ascending id order.
  nodes:
    seq:
      - id: id
        type: u4
        doc: nodes are in ascending id order
        -assay-culprit: The nodes aren't sorted by id, or an earlier field is missing, extra or the wrong size.
      - id: role
        type: u1
        enum: nodes_role
        doc: Looking = 0, Following = 1, Leading = 2
        -assay-culprit: 'Check the enum values: Looking = 0, Following = 1, Leading = 2.'
      - id: current_epoch
        type: u4
        -assay-culprit: Look for a bug in the discovery handshake. For example, the leader's new epoch must also be above its current_epoch.
      - id: accepted_epoch
        type: u4
        -assay-culprit: Look for a bug in the discovery handshake. For example, the leader's new epoch must also be above its current_epoch.
      - id: last_zxid
        type: nodes_last_zxid
      - id: last_committed
        type: nodes_last_committed
      - id: history_len
        type: u4
        -assay-culprit: The history has too few or too many entries. Check the schedule of proposals, propose(), a follower's filter for Propose, and what happens when the leader changes.
      - id: history
        type: nodes_history
        repeat: expr
        repeat-expr: history_len
enums:
  nodes_role:
    '0': looking
    '1': following
    '2': leading
