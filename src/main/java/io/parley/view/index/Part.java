package io.parley.view.index;

import io.parley.crdt.Origin;
import io.parley.view.rows.Bytes;

/** One origin's entries of one stream, which expire in order. */
record Part(Origin origin, String stream) {
  static Part read(Bytes.Reader in) {
    return new Part(in.origin(), in.name());
  }

  Bytes.Writer write(Bytes.Writer out) {
    return out.origin(origin).text(stream);
  }
}
