package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.Names;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.RequestException;
import io.parley.api.stream.WatchFilter;
import io.parley.api.stream.WatchFormat;
import io.parley.api.stream.Watchable;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which items a caller wants to watch: by name or by prefix. */
public record WatchQuery(List<Selection> selections, WatchFormat format) {
  /** What is asked of one type. */
  public record Selection(DataType<?> type, Set<String> names, Set<String> prefixes) {
    private Selection within(Rights rights) {
      names.forEach(rights::requireReadName);
      return new Selection(
          type,
          names,
          prefixes.stream()
              .flatMap(prefix -> rights.readablePrefixes(prefix).stream())
              .collect(Collectors.toUnmodifiableSet()));
    }
  }

  /** Lists names like {@link DataType#list}, from a database or from memory. */
  public interface NameIndex {
    NamedPage<String> names(DataType<?> type, String prefix, String after, int max);
  }

  static final String SYNCED = "synced";
  static final String PAGES = "pages";

  /** Limits names and prefixes, because every change is checked against each of them. */
  private static final int MAX = 64;

  /** Reads query parameters; throws a {@link RequestException} if they ask for nothing. */
  public static WatchQuery of(Map<String, List<String>> query) {
    List<Selection> selections =
        DataTypes.ALL.stream()
            .map(
                type ->
                    new Selection(
                        type, names(query, type.singular()), prefixes(query, type.plural())))
            .toList();
    WatchFormat single = flag(query, SYNCED) ? WatchFormat.SYNCED_DATA : WatchFormat.PLAIN;
    WatchFormat format = flag(query, PAGES) ? WatchFormat.PAGES : single;
    int all = selections.stream().mapToInt(one -> one.names.size() + one.prefixes.size()).sum();
    if (all < 1 || all > MAX) {
      List<String> parameters =
          DataTypes.ALL.stream()
              .flatMap(type -> Stream.of(type.singular(), type.plural()))
              .toList();
      throw RequestException.invalid(
          "query: got %d names and prefixes, want 1 to %d of %s".formatted(all, MAX, parameters));
    }
    return new WatchQuery(selections, format);
  }

  /** Narrows the prefixes to what a caller may read, and refuses an exact name outside that. */
  WatchQuery within(Rights rights) {
    return new WatchQuery(selections.stream().map(one -> one.within(rights)).toList(), format);
  }

  /** Binds the query to a node's data. */
  public List<WatchFilter> filters(DataServices data, NameIndex index) {
    return filters(data, index, null);
  }

  /**
   * Binds the query to a node's data, and also reports names as deleted whose tombstones have been
   * purged. A purge can come between finding a tombstone and reading it, and the watcher would then
   * keep the value.
   *
   * @param reader null for a node in memory, which purges nothing
   */
  public List<WatchFilter> filters(
      DataServices data, NameIndex index, @Nullable NamedCellReader reader) {
    return selections.stream()
        .map(
            one ->
                one.type.filter(
                    new Watched(one.type, data, index, reader), one.names, one.prefixes))
        .toList();
  }

  private record Watched(
      DataType<?> type, DataServices data, NameIndex index, @Nullable NamedCellReader reader)
      implements Watchable {
    @Override
    public CellKind<?> kind() {
      return type.kind();
    }

    @Override
    public NamedPage<String> names(String prefix, String after, int max) {
      return index.names(type, prefix, after, max);
    }

    @Override
    public List<String> ofTheLog() {
      return type.ofTheLog();
    }

    @Override
    public Optional<String> json(String name, List<? extends NamedCell> cells, ReplicaState state) {
      return type.event(data, name, cells, state)
          .or(() -> deleted(name, cells))
          .map(json -> new String(json, StandardCharsets.UTF_8));
    }

    private Optional<byte[]> deleted(String name, List<? extends NamedCell> cells) {
      boolean deleted =
          cells.isEmpty()
              ? reader != null && reader.mayBePurged(kind(), name)
              : cells.stream().noneMatch(NamedCell::live);
      return deleted ? Optional.of(Json.bytes(type.deletedEvent(name))) : Optional.empty();
    }
  }

  private static boolean flag(Map<String, List<String>> query, String parameter) {
    return QueryFlag.of(parameter, given(query, parameter).findFirst().orElse(null));
  }

  private static Set<String> names(Map<String, List<String>> query, String parameter) {
    return given(query, parameter).map(Names::check).collect(Collectors.toUnmodifiableSet());
  }

  private static Set<String> prefixes(Map<String, List<String>> query, String parameter) {
    return given(query, parameter).map(Names::prefix).collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> given(Map<String, List<String>> query, String parameter) {
    return query.getOrDefault(parameter, List.of()).stream();
  }
}
