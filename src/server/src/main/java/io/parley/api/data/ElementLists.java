package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.Cursor;
import io.parley.api.http.Names;
import io.parley.api.http.Paging;
import io.parley.api.response.PageBudget;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.state.Element;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKey;
import io.parley.replica.ElementCell;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The lists of sets or maps, and of their elements.
 *
 * @param index finds the names of elements' cells
 */
public record ElementLists(ElementType type, DataServices data, WatchQuery.NameIndex index) {
  /**
   * Added to a collection's name, this gives a position after all its elements and before those of
   * any other collection. A cell's name is the collection, U+001F and the key. The space sorts
   * directly after that separator, and no name has a lower character.
   */
  private static final String AFTER_ELEMENTS = " ";

  /** A page of the names of the readable collections that have an element. */
  public byte[] collections(NamedList list, Rights rights) {
    NamedPage<String> page = NameRights.page(rights, list, this::collections, name -> name);
    return Json.bytes(list.json(page, name -> Json.object().add("name", name)));
  }

  /**
   * Lists collections by looking up the first element of each, and then seeking past its other
   * elements.
   */
  private NamedPage<String> collections(String prefix, String after, int max) {
    List<String> names = new ArrayList<>();
    String from = after.isEmpty() ? "" : after + AFTER_ELEMENTS;
    // One name more than the page holds tells whether another page follows.
    while (names.size() <= max) {
      NamedPage<String> first = index.names(type, prefix, from, 1);
      String cell = first.items().stream().findFirst().orElse(null);
      if (cell != null && type.exists(data, cell)) {
        names.add(ElementCell.collectionOf(cell));
        from = ElementCell.collectionOf(cell) + AFTER_ELEMENTS;
      } else if (first.next().isPresent()) {
        from = first.next().get();
      } else {
        break;
      }
    }
    return NamedPage.first(max, names, name -> name);
  }

  /**
   * A page of one collection's elements. Large values end it early.
   *
   * @param list its prefix and its cursor refer to the members or keys
   */
  public byte[] elements(String collection, NamedList list) {
    NamedPage<String> names =
        index.names(
            type,
            ElementCell.nameOf(Names.check(collection), list.prefix()),
            list.after().isEmpty() ? "" : ElementCell.nameOf(collection, list.after()),
            list.limit());
    return page(
        names,
        (name, element) -> type.format().withValues(type.format().keyed(name), element),
        1,
        name -> Cursor.encode(list.letter(), ElementCell.keyOf(name)));
  }

  /** A page of the readable entries that have rivals, among the index's names. */
  public byte[] conflicts(NamedList list, Rights rights) {
    NamedPage<String> names =
        NameRights.page(
            rights,
            list,
            (prefix, after, max) -> index.names(type, prefix, after, max),
            name -> name);
    return page(names, type::withValues, 2, name -> Cursor.encode(list.letter(), name));
  }

  /**
   * Reads the named elements, until their values fill a page.
   *
   * @param minValues elements with fewer values are left out: 1 drops those that are absent by now,
   *     and 2 keeps only conflicts
   * @param cursor makes the cursor from the name of a cell
   */
  private byte[] page(
      NamedPage<String> names,
      BiFunction<String, Element, byte[]> json,
      int minValues,
      UnaryOperator<String> cursor) {
    data.cells().prefetch(names.map(name -> new CellKey(type.kind(), name)).items());
    List<byte[]> items = new ArrayList<>();
    Optional<String> next = names.next();
    long bytes = 0;
    for (String name : names.items()) {
      Element element = data.elements().read(type.kind(), name);
      if (element.values().size() >= minValues) {
        items.add(json.apply(name, element));
        bytes += type.valueBytes(element);
      }
      if (bytes >= PageBudget.PAGE_BYTES) {
        next = Optional.of(name);
        break;
      }
    }
    JsonObjectBuilder rest = Json.object();
    next.map(cursor).ifPresent(text -> rest.add("next", text));
    return Paging.bytes(items, item -> item, rest);
  }
}
