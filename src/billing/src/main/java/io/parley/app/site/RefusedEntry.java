package io.parley.app.site;

import io.parley.app.site.proto.EntryName;
import io.parley.app.site.proto.ErasedCorrection;
import io.parley.app.site.proto.Item;
import io.parley.app.site.proto.Page;
import io.parley.crdt.Origin;
import io.parley.json.DefinitionJson;
import io.parley.replica.Entry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names the entry that stops a link. The name is in the failure's message, because a site of any
 * release shows that and reports it back.
 */
public final class RefusedEntry {
  /** Finds the origin and sequence at the beginning of a {@link #message(Entry, String)}. */
  private static final Pattern NAME =
      Pattern.compile("(?:page: )?Entry ([A-Za-z0-9._-]+~[0-9a-f]{16})/([0-9]{1,18}) ");

  private RefusedEntry() {}

  public static EntryName name(Entry entry) {
    return EntryName.newBuilder()
        .setOrigin(entry.origin().toString())
        .setSequence(entry.sequence())
        .build();
  }

  /** Reads an object with {@code origin} and {@code sequence}. An error names the field. */
  public static EntryName parse(String json) {
    Map<String, @Nullable Object> all = DefinitionJson.parse(json, List.of("origin", "sequence"));
    if (!(all.get("origin") instanceof String origin)) {
      throw DefinitionJson.wrong("origin", all.get("origin"), "that of the refused entry");
    }
    if (!(all.get("sequence") instanceof String digits) || !digits.matches("[0-9]{1,18}")) {
      throw DefinitionJson.wrong("sequence", all.get("sequence"), "a whole number from 0");
    }
    return EntryName.newBuilder()
        .setOrigin(Origin.parse(origin).toString())
        .setSequence(Long.parseLong(digits))
        .build();
  }

  public static String text(EntryName name) {
    return name.getOrigin() + "/" + name.getSequence();
  }

  /** The message of an entry's refusal. */
  public static String message(Entry entry, String cause) {
    return message(text(name(entry)), entry.stream(), cause);
  }

  /** The same for an item of a page. */
  public static String message(Page page, Item item, String cause) {
    String origin = page.getHeads(item.getHead()).getOrigin();
    return message(origin + "/" + item.getSequence(), item.getStream(), cause);
  }

  /** The same for a correction that was erased. */
  public static String message(ErasedCorrection one, String cause) {
    return message(one.getOrigin() + "/" + one.getSequence(), one.getStream(), cause);
  }

  private static String message(String name, String stream, String cause) {
    return "Entry %s of stream \"%s\" is refused: %s".formatted(name, stream, cause);
  }

  /** Empty if a failure's message is not about one entry. */
  public static Optional<EntryName> in(String message) {
    Matcher name = NAME.matcher(message);
    return name.lookingAt()
        ? Optional.of(
            EntryName.newBuilder()
                .setOrigin(name.group(1))
                .setSequence(Long.parseLong(name.group(2)))
                .build())
        : Optional.empty();
  }
}
