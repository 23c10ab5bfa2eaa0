package io.parley.client.internal.operation;

import io.parley.client.SetMember;
import io.parley.client.Stored;
import java.math.BigInteger;
import java.util.List;

/** What a read finds, before a codec has decoded it. The bytes belong to the reader. */
public sealed interface Item {
  /** The value of a counter or a maximum. */
  record Amount(BigInteger value) implements Item {}

  record RegisterValue(Stored<byte[]> stored) implements Item {}

  record Member(SetMember member) implements Item {}

  /**
   * The values of a map's key.
   *
   * @param values the latest first
   */
  record Values(String version, List<Stored<byte[]>> values) implements Item {}
}
