package io.parley.app.view.rows;

import io.parley.crdt.Origin;

/** One origin's entries of one stream, which expire in order. */
public record Part(Origin origin, String stream) {
  public static Part read(Bytes.Reader in) {
    return new Part(in.origin(), in.name());
  }

  public Bytes.Writer write(Bytes.Writer out) {
    return out.origin(origin).text(stream);
  }
}
