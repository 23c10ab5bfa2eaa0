/** CRDTs, Merkle trees, replicas, gossip and checkpoints, without threads, files or a network. */
module io.parley.core {
  requires static org.jspecify;

  exports io.parley.checkpoint;
  exports io.parley.crdt;
  exports io.parley.gossip;
  exports io.parley.group;
  exports io.parley.head;
  exports io.parley.local;
  exports io.parley.merkle;
  exports io.parley.replica;
  exports io.parley.retention;
  exports io.parley.tlog;
}
