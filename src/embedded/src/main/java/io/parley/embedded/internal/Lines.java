package io.parley.embedded.internal;

import io.parley.api.data.DataTypes;
import io.parley.api.data.ElementType;
import io.parley.api.data.ExpiryText;
import io.parley.api.data.ValueFields;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Names;
import io.parley.api.local.Routes;
import io.parley.api.problem.LocatedException;
import io.parley.api.problem.RequestException;
import io.parley.api.session.IdempotencyKey;
import io.parley.client.Appended;
import io.parley.client.Written;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.CollectionType;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import io.parley.crdt.PnCounter;
import io.parley.node.DataServices;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Setting;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.ElementService;
import io.parley.node.state.Expiry;
import io.parley.node.state.Part;
import io.parley.node.state.PartRefusedException;
import io.parley.node.state.Precondition;
import io.parley.node.state.Value;
import io.parley.node.writer.Write;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.MaxCell;
import io.parley.replica.NewEntry;
import io.parley.replica.RegisterCell;
import io.parley.replica.WriteBatch;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns a client's operations into the node's writes, with the checks that a server makes of a
 * batch's lines. It reads no file.
 */
record Lines(DataServices data) {
  /** What a committed write reports. */
  interface Outcome {
    Result atCommit();

    /**
     * The result once enough nodes have the write, with the rivals that this node knows by then. It
     * may read the database.
     */
    default Result withRivals(boolean majority) {
      return atCommit();
    }
  }

  /**
   * @param name the cells that it reads, if it reads any
   * @param hasElements whether it writes a member or a key, and so may have rivals
   */
  record Line(Write<Outcome> write, @Nullable CellKey name, boolean hasElements) {
    /** The write, which fails without staging anything unless a condition holds then. */
    Write<Outcome> onlyIf(BooleanSupplier wanted) {
      return staging(
          write,
          batch -> {
            if (!wanted.getAsBoolean()) {
              throw new ReplicationException("writer: the caller has withdrawn the write");
            }
            return write.operation().stage(batch);
          });
    }
  }

  /** A write that has the identities and the weight of another. */
  private static <T> Write<T> staging(Write<?> like, io.parley.node.writer.Operation<T> operation) {
    return new Write<>(
        io.parley.node.writer.Operation.appending(like.operation().identities(), operation),
        like.bytes());
  }

  private static <T> Write<Outcome> reporting(Write<T> write, Function<T, Outcome> outcome) {
    return staging(write, batch -> outcome.apply(write.operation().stage(batch)));
  }

  private static <T> Line line(
      CellKind<?> kind, String name, Write<T> write, Function<T, Result> result) {
    return new Line(
        reporting(write, done -> () -> result.apply(done)), new CellKey(kind, name), false);
  }

  Line one(Operation operation) {
    return switch (operation) {
      case Append append -> append(append);
      case Operation.Add(String name, long change) ->
          counter(name, adding(Names.check(name), change));
      case Operation.Subtract(String name, long amount, long atLeast) ->
          counter(name, data.counters().decrementing(Names.check(name), amount, atLeast));
      case Operation.ResetCounter(String name) ->
          line(
              CounterCell.KIND,
              name,
              data.counters().resetting(Names.check(name)),
              _ -> Result.DONE);
      case Operation.Raise(String name, long value) ->
          line(
              MaxCell.KIND,
              name,
              data.cells()
                  .writing(
                      MaxCell.KIND, Names.check(name), batch -> MaxCell.raise(batch, name, value)),
              cell -> new Result.Amount(name, Optional.of(BigInteger.valueOf(cell.value()))));
      case Operation.ResetMaximum(String name) ->
          line(
              MaxCell.KIND,
              Names.check(name),
              data.cells().removing(batch -> MaxCell.reset(batch, name)),
              _ -> Result.DONE);
      case Operation.Put put -> {
        String name = Names.check(put.name());
        Value value = value(put.value().mediaType(), put.value().bytes());
        yield register(
            name,
            data.registers()
                .putting(
                    name,
                    value.mediaType(),
                    value.bytes(),
                    precondition(put.condition()),
                    expiry(put.expiry())));
      }
      case Operation.Delete(String name) ->
          register(name, data.registers().deleting(Names.check(name), Precondition.NONE));
      case Operation.PutElement put -> element(put);
      case Operation.RemoveElement remove -> {
        ElementService.Target target =
            target(remove.type(), remove.name(), remove.key(), remove.condition());
        yield line(
            target.kind(),
            target.name(),
            data.elements().removing(target),
            removed -> new Result.ElementFound(removed.removed() > 0));
      }
      case Operation.RenewElement renew -> {
        ElementService.Target target =
            target(renew.type(), renew.name(), renew.key(), Condition.NONE);
        yield line(
            target.kind(),
            target.name(),
            data.elements().renewing(target.kind(), target.name(), expiry(renew.expiry())),
            renewed -> new Result.ElementFound(renewed > 0));
      }
      case Operation.StoredAppend _ ->
          throw new IllegalArgumentException("An outbox sends its stored lines through the routes");
    };
  }

  private Write<PnCounter> adding(String name, long change) {
    if (change == Long.MIN_VALUE) {
      throw RequestException.invalid(
          "change: got %d, want at least %d".formatted(change, -Long.MAX_VALUE));
    }
    return change > 0
        ? data.counters().incrementing(name, change)
        : data.counters().decrementing(name, -change);
  }

  private static Line counter(String name, Write<PnCounter> write) {
    return line(
        CounterCell.KIND,
        name,
        write,
        counter -> new Result.Amount(name, Optional.of(counter.value())));
  }

  private static Line register(String name, Write<RegisterCell> write) {
    return line(RegisterCell.KIND, name, write, cell -> new Result.Stamped(ItemReads.stamp(cell)));
  }

  private Line append(Append append) {
    // The other operations have copied their bytes already.
    Value value = value(append.mediaType(), append.bytes().clone());
    Identity identity =
        append
            .identity()
            .map(
                given ->
                    new Identity(
                        given.id().orElse(null), given.source().orElse(null), given.sequence()))
            .orElse(null);
    NewEntry entry =
        new NewEntry(
            append.stream(),
            value.mediaType(),
            value.bytes(),
            new EntryAttributes(append.key().orElse(null), identity, null));
    String key =
        append.idempotencyKey().map(given -> IdempotencyKey.of(given, Routes.CALLER)).orElse(null);
    return new Line(
        reporting(
            data.log().appending(List.of(entry), key, Routes.CALLER.tenant()),
            all -> () -> appended(all.getFirst())),
        null,
        false);
  }

  private static Result appended(io.parley.node.state.Appended entry) {
    return new Result.EntryAppended(
        new Appended(
            entry.origin().toString(),
            entry.sequence(),
            ItemReads.time(entry.timestamp()),
            entry.duplicate(),
            entry.erased()));
  }

  private Line element(Operation.PutElement put) {
    ElementService.Target target = target(put.type(), put.name(), put.key(), put.condition());
    Value value = put.value().map(given -> value(given.mediaType(), given.bytes())).orElse(null);
    return new Line(
        reporting(
            data.elements().writing(target, value, expiry(put.expiry())),
            written -> new ElementOutcome(data.elements(), target, written)),
        new CellKey(target.kind(), target.name()),
        true);
  }

  private record ElementOutcome(
      ElementService elements, ElementService.Target target, ElementService.Written written)
      implements Outcome {
    @Override
    public Result atCommit() {
      return new Result.ElementWritten(
          new Written(ItemReads.stamp(written.cell()), written.values(), false));
    }

    @Override
    public Result withRivals(boolean majority) {
      String stamp = ItemReads.stamp(written.cell());
      return new Result.ElementWritten(
          new Written(
              stamp,
              elements.read(target.kind(), target.name()).values().size(),
              majority && elements.isAlone(target.kind(), target.name(), stamp)));
    }
  }

  private static ElementService.Target target(
      CollectionType collection, String name, String key, Condition condition) {
    ElementType type = collection == CollectionType.SET ? DataTypes.SET : DataTypes.MAP;
    return new ElementService.Target(
        type.kind(),
        type.cellName(name, key),
        condition instanceof Condition.Replacing(String version)
            ? Optional.of(ElementType.version("version", version))
            : Optional.empty(),
        precondition(condition));
  }

  private Value value(String mediaType, byte[] bytes) {
    return ValueFields.checked(MediaTypes.ofBody(mediaType), bytes, data.settings());
  }

  private static Precondition precondition(Condition condition) {
    return switch (condition) {
      case Condition.None _, Condition.Replacing _ -> Precondition.NONE;
      case Condition.Absent _ ->
          new Precondition(Optional.empty(), Optional.of(Precondition.Stamps.all()));
      case Condition.Unchanged(String version) ->
          new Precondition(Optional.of(Precondition.Stamps.of(version)), Optional.empty());
    };
  }

  private static Expiry expiry(io.parley.client.internal.operation.Expiry expiry) {
    return switch (expiry) {
      case io.parley.client.internal.operation.Expiry.Never _ -> Expiry.NEVER;
      case io.parley.client.internal.operation.Expiry.After(Duration time) ->
          ExpiryText.after("expires", time, time);
      case io.parley.client.internal.operation.Expiry.At(Instant time) ->
          ExpiryText.at("expires", time, time);
    };
  }

  /** The operations as one write of all or none. */
  Line batch(List<Operation> operations) {
    requireAtMost(operations.size(), "writes", LimitSettings.MAX_LINES);
    List<Line> lines = new ArrayList<>();
    for (Operation operation : operations) {
      try {
        lines.add(one(operation));
      } catch (RuntimeException e) {
        throw located(lines.size(), e);
      }
    }
    requireAtMost(
        operations.stream().mapToLong(Lines::valueBytes).sum(),
        "bytes of values",
        LimitSettings.MAX_LINES_BYTES);
    // Each staging gets parts of its own, because a part records its outcome.
    return new Line(
        staging(together(parts(lines)), batch -> stage(parts(lines), batch)),
        null,
        lines.stream().anyMatch(Line::hasElements));
  }

  private void requireAtMost(long count, String what, Setting<Integer> limit) {
    if (count > data.settings().get(limit)) {
      throw RequestException.tooLarge(
          "batch: got %d %s, want at most %d (%s)"
              .formatted(count, what, data.settings().get(limit), limit.name()));
    }
  }

  private static int valueBytes(Operation operation) {
    return switch (operation) {
      case Append append -> append.bytes().length;
      case Operation.Put put -> put.value().bytes().length;
      case Operation.PutElement put -> put.value().map(value -> value.bytes().length).orElse(0);
      default -> 0;
    };
  }

  private static List<Part<Outcome>> parts(List<Line> lines) {
    return lines.stream().map(line -> new Part<>(line.write(), line.name())).toList();
  }

  private Write<?> together(List<Part<Outcome>> parts) {
    return data.batches().inOneCommit(List.copyOf(parts), true);
  }

  private Outcome stage(List<Part<Outcome>> parts, WriteBatch batch) {
    try {
      var _ = together(parts).operation().stage(batch);
    } catch (PartRefusedException e) {
      throw located(e.index(), Objects.requireNonNull(e.getCause()));
    }
    return new BatchOutcome(parts.stream().map(Part::result).toList());
  }

  private static LocatedException located(int index, Throwable cause) {
    return new LocatedException("line " + (index + 1), cause);
  }

  private record BatchOutcome(List<Outcome> lines) implements Outcome {
    @Override
    public Result atCommit() {
      return new Result.Lines(lines.stream().map(Outcome::atCommit).toList());
    }

    @Override
    public Result withRivals(boolean majority) {
      return new Result.Lines(lines.stream().map(line -> line.withRivals(majority)).toList());
    }
  }
}
