package io.parley.access;

import java.util.List;
import java.util.Optional;

/** This node's current users. Must be thread-safe and fast, because every call uses it. */
public interface Users {
  /** The user of this name; the same object until it is changed. */
  Optional<User> find(String name);

  /** All users, sorted by name. */
  List<User> all();
}
