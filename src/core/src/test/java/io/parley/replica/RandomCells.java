package io.parley.replica;

import io.parley.merkle.Hash;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Generates cells of any kind by feeding seeded random fields to the kind's reader. Ties and
 * extremes are as common as ordinary values.
 */
public final class RandomCells implements FieldReader {
  private static final List<String> TEXTS =
      List.of("a", "b", "c", "c-1", "c*", "zz.9_z", "*", "a.**");

  private final Random random;

  public RandomCells(Random random) {
    this.random = random;
  }

  /** A cell of this kind. */
  public <C extends NamedCell> C next(CellKind<C> kind, Stamp stamp) {
    while (true) {
      try {
        return kind.reader().apply(stamp, this);
      } catch (IllegalArgumentException | NullPointerException e) {
        // The fields are out of bounds for this kind. Try again.
      }
    }
  }

  /** A cell of any kind. */
  public NamedCell next(Stamp stamp) {
    return next(CellKinds.ALL.get(random.nextInt(CellKinds.ALL.size())), stamp);
  }

  @Override
  public long number() {
    return random.nextInt(8) == 0 ? random.nextLong() : random.nextInt(4);
  }

  @Override
  public long natural() {
    return number() & Long.MAX_VALUE;
  }

  @Override
  public boolean flag() {
    return random.nextBoolean();
  }

  @Override
  public String name() {
    return TEXTS.get(random.nextInt(TEXTS.size()));
  }

  @Override
  public String text() {
    return random.nextInt(6) == 0 ? null : TEXTS.get(random.nextInt(TEXTS.size()));
  }

  @Override
  public byte[] bytes() {
    if (random.nextInt(6) == 0) {
      return null;
    }
    byte[] bytes = new byte[random.nextInt(4) == 0 ? random.nextInt(300) : random.nextInt(2)];
    random.nextBytes(bytes);
    return bytes;
  }

  @Override
  public Hash hash() {
    return Hash.sha256(new byte[] {(byte) random.nextInt(3)});
  }

  @Override
  public List<String> texts(int max) {
    return List.copyOf(
        new TreeSet<>(
            Stream.generate(() -> TEXTS.get(random.nextInt(TEXTS.size())))
                .limit(random.nextInt(Math.min(max, 4)))
                .toList()));
  }

  @Override
  public <T> List<T> records(int max, Function<FieldReader, T> fields) {
    return Stream.generate(() -> fields.apply(this))
        .limit(random.nextInt(Math.min(max, 3)))
        .toList();
  }
}
