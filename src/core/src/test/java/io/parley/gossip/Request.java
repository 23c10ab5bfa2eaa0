package io.parley.gossip;

import io.parley.replica.WriteBatch;
import java.util.List;

/** A client request that runs in one turn of the node's writer. */
interface Request {

  /** Stages the request and records the expected writes. */
  void run(WriteBatch batch, History history, List<History.Write> staged);

  /** Called when the node has committed the request and answers the client. */
  default void answered() {}
}
