package io.parley.client.internal.operation;

/** The types of {@link Item}, in the order in which a node responds to a shared read. */
public enum ItemType {
  COUNTER,
  MAXIMUM,
  REGISTER,
  SET,
  MAP
}
