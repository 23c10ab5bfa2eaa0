package io.parley.replica.internal.stream;

import java.util.Set;

/** A store that knows its streams without reading its log. */
public interface StreamNames {
  /** The names of at least all streams that have stored entries. */
  Set<String> streamNames();
}
