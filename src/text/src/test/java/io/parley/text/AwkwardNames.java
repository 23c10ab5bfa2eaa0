package io.parley.text;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Valid names that browsers, proxies or servers treat specially in a path. */
@NullMarked
public final class AwkwardNames {
  public static final List<String> ALL =
      List.of(
          ".",
          "..",
          "../a",
          "./run.sh",
          "a/.",
          "../../../../../../a",
          "CORP\\ann",
          "a//b",
          "/",
          "a/",
          "a;b",
          "..;a",
          "%2F",
          "user:42",
          "a/b:%3A%25",
          "../a:%3A",
          "../%2F %25+é");

  private AwkwardNames() {}
}
