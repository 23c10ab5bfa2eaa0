package io.parley.app.erasure.service;

import io.parley.app.columns.StreamColumns;
import io.parley.app.correction.service.Payloads;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.RejectedNames;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.entry.FirstWrite;
import io.parley.json.Pointer;
import io.parley.node.DataServices;
import io.parley.replica.Entry;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Says whom entries are about, by their streams' columns and views. For one thread and moment. */
final class Customers {
  /**
   * All that says whom a stream's entries are about, and whether they may go.
   *
   * @param computes whether a view may make a name of texts that do not contain it
   */
  record Readers(
      StreamColumns columns,
      Map<String, ViewDefinition> views,
      boolean computes,
      boolean erasable) {}

  final Policies<?, ?> policies;

  private final DataServices data;
  private final List<View> views;
  private final Map<String, Readers> readers = new HashMap<>();

  Customers(DataServices data, Views views) {
    this.data = data;
    this.policies = data.retention().policies().all();
    this.views = views.all().stream().filter(View::isServed).toList();
  }

  Readers readers(String stream) {
    return readers.computeIfAbsent(stream, this::read);
  }

  private Readers read(String stream) {
    Map<String, ViewDefinition> its = new TreeMap<>();
    views.stream()
        .filter(view -> view.definition().reads(stream))
        .forEach(view -> its.put(view.name(), view.definition()));
    return new Readers(
        Payloads.columns(data.registers(), stream),
        its,
        its.values().stream().anyMatch(Customers::computesNames),
        policies.lock(stream) == null);
  }

  private static boolean computesNames(ViewDefinition view) {
    return Stream.concat(
            Stream.ofNullable(view.key()), view.fields().stream().map(ViewDefinition.Field::path))
        .anyMatch(path -> path.root() != Pointer.PAYLOAD);
  }

  boolean isErasable(String stream) {
    return readers(stream).erasable();
  }

  /**
   * Whose own an entry is, apart from its key. The customer column says so, or else the views' keys
   * if the entry has no key itself.
   */
  List<String> of(Entry entry) {
    if (!entry.hasBody() || StatementStreams.includes(entry.stream())) {
      return List.of();
    }
    Readers its = readers(entry.stream());
    Optional<Entry> event = EntryReader.event(entry);
    Optional<String> customer =
        event
            .filter(any -> its.columns().customerColumn() != null)
            .flatMap(one -> its.columns().customerOf(Payloads.parse(one.payload())));
    return customer.isPresent() || event.isEmpty() || entry.attributes().key() != null
        ? customer.stream().flatMap(name -> Stream.of(name, name.strip())).toList()
        : its.views().values().stream().flatMap(one -> names(one, entry).keys().stream()).toList();
  }

  /** Reads the entry under the definition of its time, if the view has several. */
  static RejectedNames names(ViewDefinition view, Entry entry) {
    long time =
        view.earlier().isEmpty()
            ? 0
            : new EntryReader(view).read(entry).map(Reading::time).orElse(FirstWrite.time(entry));
    return new RejectedNames(view, entry, time);
  }
}
