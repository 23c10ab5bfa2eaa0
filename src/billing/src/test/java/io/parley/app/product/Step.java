package io.parley.app.product;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One thing that happens, with all its details. Its text is a line of a failure's report or of a
 * kept case.
 */
record Step(Form form, List<String> values) {
  /** The value that stands for null. A time or an amount that a sale lacks is unreadable. */
  private static final String NONE = "none";

  /** Each form has a sentence, whose gaps take one word each. */
  enum Form {
    SEND("send sale %s to %s of %s: id %s, key %s, time %s, amount %s"),
    RETRY("send sale %s again to %s of %s"),
    REPLACE("replace sale %s at %s of %s by sale %s: key %s, time %s, amount %s"),
    VOID("void sale %s at %s of %s by sale %s: key %s"),
    TICK("run %s ticks"),
    WAIT("let %s hours pass"),
    REST("rest, and compare"),
    CLOSE("close %s at %s, run %s ticks, and read the statements"),
    FORCE("close %s at %s by force, run %s ticks, and read the statements"),
    BEGIN_TO_FORCE("begin to close %s at %s by force"),
    SEARCH("search at %s"),
    CATCH_UP("let the views catch up"),
    ERASE_KEY("erase the key %s at %s of %s"),
    ERASE_FOUND("erase the entry of sale %s that a search at %s shows"),
    ERASE_AT_SHOP("erase the entry of sale %s at the shop %s"),
    LIMIT_AGE("set the %s limit of %s to an hour"),
    LIMIT_ENTRIES("set the %s limit of %s to %s entries"),
    CUT("archive everything at %s, and fill a block of each log"),
    REWIND("rewind the sink at %s to the beginning"),
    SHORT_REWIND("rewind the sink at %s by an hour"),
    DROP_TABLE("drop the table"),
    TABLE_OUTAGE("the table's database goes %s"),
    DELETE_VIEW("delete the view"),
    DEFINE_VIEW("define the view again"),
    PERIODLESS("define a view without periods at %s"),
    REPRICE("define the next price from %s on at %s"),
    RIVAL_PRICES("define a price from %s on at %s and at once one from %s on at %s, and gossip"),
    KEEP_PRICE("define the price that has won again at %s, and gossip"),
    REBUILD("rest, compare, and build the views of all nodes again"),
    ZONE("hq starts again with a %s time of UTC%s"),
    SPLIT("cut %s off"),
    JOIN("connect all nodes"),
    OFFLINE("only %s is offline"),
    LOSSY("all shops are online, but responses get lost"),
    ONLINE("all shops are online"),
    CRASH("%s of %s crashes after %s commits, %s the next one, and starts again"),
    BACKUP("back up all nodes"),
    RESTORE("restore all nodes of %s"),
    RESTORE_NODE("rest, restore %s alone, and rest"),
    NEW_NODE("rest, give %s an empty disk, and rest"),
    INCREMENTS("add to all continuous backups"),
    LOSE_DISKS("%s loses its disks, and its continuous backups have everything"),
    LAST_INCREMENT("%s writes its last increment"),
    LOSE_SECONDS("%s loses its disks, and goes back to its last increment");

    private final String sentence;
    private final Pattern pattern;

    Form(String sentence) {
      this.sentence = sentence;
      this.pattern =
          Pattern.compile(
              Stream.of(sentence.split("%s", -1))
                  .map(Pattern::quote)
                  .collect(Collectors.joining("(\\S+)")));
    }

    Step with(Object... values) {
      return new Step(this, Stream.of(values).map(one -> Objects.toString(one, NONE)).toList());
    }
  }

  /** The earlier steps do not allow a step, or the rules do not say what it must do. */
  static final class Impossible extends RuntimeException {}

  /** Call it before the step changes anything. */
  static void require(boolean isPossible) {
    if (!isPossible) {
      throw new Impossible();
    }
  }

  static Step parse(String line) {
    for (Form form : Form.values()) {
      Matcher match = form.pattern.matcher(line);
      if (match.matches()) {
        return new Step(
            form, IntStream.rangeClosed(1, match.groupCount()).mapToObj(match::group).toList());
      }
    }
    throw new IllegalArgumentException("No step reads like this: " + line);
  }

  /** Null if the value is absent. */
  String text(int index) {
    return values.get(index).equals(NONE) ? null : values.get(index);
  }

  int number(int index) {
    return Integer.parseInt(values.get(index));
  }

  @Override
  public String toString() {
    return form.sentence.formatted(values.toArray());
  }
}
