package io.parley.app.view;

import io.parley.json.DefinitionJson;
import io.parley.json.Pointer;
import io.parley.json.Selection;
import io.parley.json.UnreadableException;
import io.parley.replica.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the key and the field values in an entry that a view may have rejected, so that an erasure
 * or a customer's link can still tell whom the entry is about. Each path is read by itself, so that
 * a fault in one hides no other.
 */
public final class RejectedNames {
  private final ViewDefinition view;
  private final byte[] payload;

  /** Null if the payload is no JSON. */
  private final @Nullable EntryValues values;

  /** The entry needs a body. {@code time} is that of its reading, and selects the definition. */
  public RejectedNames(ViewDefinition view, Entry entry, long time) {
    this.view = view.at(time);
    this.payload = EntryReader.event(entry).orElse(entry).payload();
    this.values = parse(this.view, payload);
  }

  private static @Nullable EntryValues parse(ViewDefinition view, byte[] payload) {
    try {
      return EntryValues.of(view, payload, Selection.ALL);
    } catch (UnreadableException e) {
      return null;
    }
  }

  /** Gives a rejected reading the key from its payload, so that the key's link can count it. */
  public static Reading withKey(ViewDefinition view, Entry entry, Reading reading) {
    if (reading.rejection() == null
        || (view.key() == null && view.earlier().isEmpty())
        || !entry.hasBody()) {
      return reading;
    }
    List<String> keys = new RejectedNames(view, entry, reading.time()).keys();
    return keys.size() == 1
        ? new Reading(reading.time(), keys.getFirst(), List.of(), List.of(), reading.rejection())
        : reading;
  }

  /**
   * Whether the entry has this name as the view's key. A payload that is not valid JSON has no
   * paths, so there any quoted string counts that is not a member's name.
   */
  public boolean hasKey(String name) {
    if (values != null) {
      return keys().contains(name);
    }
    String quoted =
        DefinitionJson.object().add("name", name).build().getJsonString("name").toString();
    return (view.key() != null || !view.fields().isEmpty())
        && Pattern.compile(Pattern.quote(quoted) + "(?!\\s*:)")
            .matcher(new String(payload, StandardCharsets.UTF_8))
            .find();
  }

  /** The texts that the entry has as the view's key. */
  public List<String> keys() {
    return textsAt(view.key());
  }

  /** The names of the fields that have this value. */
  public List<String> fieldsWith(String name) {
    return view.fields().stream()
        .filter(field -> textsAt(field.path()).contains(name))
        .map(ViewDefinition.Field::name)
        .toList();
  }

  private List<String> textsAt(@Nullable Pointer path) {
    if (values == null || path == null) {
      return List.of();
    }
    Object value = null;
    try {
      value = values.at(path);
      return Texts.several(values.payload, value);
    } catch (UnreadableException e) {
      // An object in place of a text may be the very reason for the rejection.
      List<String> texts = new ArrayList<>();
      Texts.collect(value, texts);
      return texts.stream().map(Texts::shortened).toList();
    }
  }
}
