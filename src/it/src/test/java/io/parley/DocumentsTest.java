package io.parley;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that documentation links resolve and that the pages define what the code cites. */
class DocumentsTest {
  private static final Path DESIGN = Path.of("src/docs/internals/design.md");
  private static final String BILLING = "src/docs/billing";
  private static final Pattern LINK = Pattern.compile("]\\(([^)#:]*)(?:#([^)]*))?\\)");
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final Pattern RULE = Pattern.compile("\\bI[0-9]{1,2}\\b");
  private static final Pattern DEFINED = Pattern.compile("(?m)^\\| (I[0-9]+) \\|");
  private static final Pattern TEST = Pattern.compile("`([A-Z][A-Za-z]+(?:Test|IT|Laws))`");

  private static List<Path> files(String folder, String end) throws IOException {
    try (Stream<Path> all = Files.walk(Path.of(folder))) {
      return all.filter(file -> file.toString().endsWith(end)).toList();
    }
  }

  private static Stream<MatchResult> all(Pattern pattern, Path file) throws IOException {
    return pattern.matcher(Files.readString(file)).results();
  }

  /** Turns a heading into a link anchor, as GitHub does. */
  private static String anchor(String heading) {
    return heading
        .replaceFirst("^#+ ", "")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9 -]", "")
        .replace(' ', '-');
  }

  @Test
  void everyLinkLeadsSomewhere() throws IOException {
    List<String> broken = new ArrayList<>();
    List<Path> pages = new ArrayList<>(List.of(Path.of("README.md")));
    pages.addAll(files("src/docs", ".md"));
    pages.addAll(files("server-config", ".md"));
    for (Path page : pages) {
      for (MatchResult link : all(LINK, page).toList()) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        boolean good =
            Files.exists(target)
                && (link.group(2) == null
                    || Files.readAllLines(target).stream()
                        .anyMatch(
                            line -> line.startsWith("#") && anchor(line).equals(link.group(2))));
        if (!good) {
          broken.add(page + ": " + link.group());
        }
      }
    }
    assertEquals(List.of(), broken);
  }

  @Test
  void theIndexListsEveryPageAndTheBillingManual() throws IOException {
    List<Path> pages = new ArrayList<>(files("src/docs", ".md"));
    pages.removeIf(page -> page.startsWith(BILLING) && !page.endsWith("README.md"));
    assertEquals(Set.of(), unlisted(Path.of("src/docs/README.md"), pages));
  }

  @Test
  void theBillingManualsIndexListsItsPages() throws IOException {
    assertEquals(Set.of(), unlisted(Path.of(BILLING, "README.md"), files(BILLING, ".md")));
  }

  @Test
  void theStoresManualHasAtMostFiftyThousandWords() throws IOException {
    long words = 0;
    for (Path page : files("src/docs", ".md")) {
      if (!page.startsWith(BILLING) && !page.startsWith(DESIGN.getParent())) {
        words += all(WORD, page).count();
      }
    }
    assertTrue(words <= 50_000, "the store's manual has " + words + " words");
  }

  private static Set<Path> unlisted(Path index, List<Path> pages) throws IOException {
    Set<Path> unlisted = new TreeSet<>(pages);
    unlisted.remove(index);
    all(LINK, index).forEach(link -> unlisted.remove(index.resolveSibling(link.group(1))));
    return unlisted;
  }

  @Test
  void everyRuleThatIsCitedIsDefinedAndItsTestsAreThere() throws IOException {
    Set<String> defined =
        all(DEFINED, DESIGN).map(rule -> rule.group(1)).collect(Collectors.toSet());
    Set<String> cited = new TreeSet<>();
    Set<String> names = new TreeSet<>();
    for (Path source : files("src", ".java")) {
      all(RULE, source).forEach(rule -> cited.add(rule.group()));
      names.add(source.getFileName().toString().replace(".java", ""));
    }
    cited.removeAll(defined);
    assertEquals(Set.of(), cited, "rules that " + DESIGN + " does not define");
    Set<String> tests = all(TEST, DESIGN).map(test -> test.group(1)).collect(Collectors.toSet());
    tests.removeAll(names);
    assertEquals(Set.of(), tests, "tests that are not there");
  }
}
