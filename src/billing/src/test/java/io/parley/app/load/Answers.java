package io.parley.app.load;

import io.parley.app.load.Books.Entry;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which choices are true of an export.
 *
 * @param repeated whether the file was loaded before, so that it has nothing new to say
 */
@NullMarked
record Answers(Books books, Export export, boolean repeated) {
  /** The first true choice of each question, if it adds something to the options. */
  List<JsonObject> to(List<JsonObject> questions, LoadOptions given) {
    return questions.stream()
        .flatMap(
            question ->
                JsonText.objects(question, "choices").stream()
                    .filter(one -> isTrue(one, question))
                    .filter(one -> !given.with(JsonText.member(one, "options")).equals(given))
                    .limit(1))
        .distinct()
        .toList();
  }

  private boolean isTrue(JsonObject choice, JsonObject question) {
    return JsonText.member(choice, "options").entrySet().stream()
        .allMatch(option -> isTrue(option.getKey(), option.getValue(), question));
  }

  /** Whether a person has voided each row that the question shows, or else no row of the file. */
  private boolean areVoided(JsonObject question, boolean voided) {
    List<Integer> sales = List.copyOf(export.rows().keySet());
    int firstLine = export.name().endsWith(".csv") ? 2 : 1;
    List<Integer> shown =
        JsonText.objects(question, "rows").stream()
            .map(row -> sales.get(row.getInt("line") - firstLine))
            .toList();
    Predicate<Integer> isVoided =
        sale -> !books.where(one -> one.sale() == sale && one.counted() == null).isEmpty();
    return (shown.isEmpty() || !voided)
        ? sales.stream().anyMatch(isVoided) == voided
        : shown.stream().allMatch(isVoided);
  }

  private boolean isTrue(String option, JsonValue value, JsonObject question) {
    String text = value instanceof JsonString string ? string.getString() : value.toString();
    boolean shares =
        repeated || !books.where(one -> export.rows().containsKey(one.sale())).isEmpty();
    // That answer also keeps the rows that the file lacks.
    boolean separate = !shares && allLack(false);
    return switch (option) {
      case "overlap" -> text.equals("same") ? books.lookalikes(export).isEmpty() : separate;
      case "newFile" -> separate;
      case "missing" ->
          books.lookalikes(export).isEmpty()
              && (text.equals("void") ? !repeated && allLack(true) : repeated || allLack(false));
      case "replace" -> !repeated && !overwritesPerson();
      case "supersede" ->
          !repeated && books.named(text).filter(this::isReplacedWithItsContinuations).isPresent();
      case "removedRows" ->
          repeated ? text.equals("skip") : areVoided(question, text.startsWith("skip"));
      case "unmatchedRows" ->
          question.getString("code").equals("rows-unmatched") && books.moved(export).isEmpty();
      case "idField" -> text.equals("Order ID");
      case "rowIds", "reload" -> true;
      // The other options say how to read a file, and no reading mends a broken one.
      default -> false;
    };
  }

  /** A later file that begins with this one shares its source, and is superseded with it. */
  private boolean isReplacedWithItsContinuations(Books.File file) {
    return books.files.stream()
        .filter(one -> one.number() >= file.number())
        .filter(one -> one.export().text().startsWith(file.export().text()))
        .allMatch(one -> books.isReplacedBy(one, export));
  }

  /** Whether only a person has changed rows of the file, and not the exporter. */
  private boolean overwritesPerson() {
    return books.where(one -> export.rows().containsKey(one.sale()) && !one.isIn(export)).isEmpty();
  }

  private boolean allLack(boolean outdated) {
    List<Entry> lacking = books.lacking(export);
    return lacking.stream().allMatch(entry -> entry.isOutdatedBy(export) == outdated);
  }
}
