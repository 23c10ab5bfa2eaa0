package io.parley.app.load.table;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads abbreviations of time zones, such as CET, and asks about ambiguous ones. The JDK would
 * silently take one meaning, and which one depends on its version.
 */
final class ZoneNames {
  /** The abbreviations that have one meaning in practice. */
  private static final Map<String, String> OFFSETS =
      table(
          """
          UTC=Z UT=Z GMT=Z WET=Z WEST=+01 CET=+01 MEZ=+01 CEST=+02 MESZ=+02 EET=+02 EEST=+03
          MSK=+03 WAT=+01 CAT=+02 SAST=+02 EAT=+03 PKT=+05 WIB=+07 HKT=+08 SGT=+08 AWST=+08
          JST=+09 KST=+09 ACST=+09:30 ACDT=+10:30 AEST=+10 AEDT=+11 NZST=+12 NZDT=+13 BRT=-03
          EST=-05 EDT=-04 MST=-07 MDT=-06 PST=-08 PDT=-07 AKST=-09 AKDT=-08 HST=-10""");

  /** What the user may mean by some others. */
  private static final Map<String, String> MEANINGS =
      table(
          """
          BST=Europe/London,Asia/Dhaka,Pacific/Bougainville
          IST=Asia/Kolkata,Europe/Dublin,Asia/Jerusalem
          CST=America/Chicago,America/Mexico_City,Asia/Shanghai,America/Havana
          CDT=America/Chicago,America/Havana AST=America/Halifax,America/Puerto_Rico,Asia/Riyadh
          ADT=America/Halifax GST=Asia/Dubai,Atlantic/South_Georgia
          ET=America/New_York CT=America/Chicago MT=America/Denver PT=America/Los_Angeles""");

  /** An abbreviation that only {@code --zone} can explain. */
  static final class AmbiguousException extends IllegalArgumentException {
    private final String name;

    AmbiguousException(String name) {
      super(
          "but it is not clear which zone %s is; name it, as in --zone %s"
              .formatted(name, MEANINGS.getOrDefault(name, "Europe/London").split(",", -1)[0]));
      this.name = name;
    }

    Problem offer(Problem problem) {
      Problem asking = problem.settledBy(Option.ZONE);
      if (MEANINGS.containsKey(name)) {
        for (String zone : MEANINGS.get(name).split(",", -1)) {
          asking = asking.or(zone, Option.ZONE, zone);
        }
      }
      return asking;
    }
  }

  private final @Nullable ZoneId zone;

  ZoneNames(@Nullable String given) {
    try {
      this.zone = given == null ? null : ZoneId.of(given);
    } catch (DateTimeException e) {
      throw new LoadException("--zone: got " + given + ", want a zone such as Europe/London");
    }
  }

  private static Map<String, String> table(String pairs) {
    return Stream.of(pairs.split("\\s+"))
        .map(pair -> pair.split("=", 2))
        .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));
  }

  /** The time that is written with this abbreviation, which is in capitals. */
  ZonedDateTime resolve(LocalDateTime time, String name) {
    String offset = OFFSETS.get(name);
    if (offset != null) {
      return time.atZone(ZoneOffset.of(offset));
    }
    if (zone == null) {
      throw new AmbiguousException(name);
    }
    // When the clocks go back, an hour comes twice, first in summer time. A summer abbreviation
    // therefore takes the earlier offset. In Europe, IST is Irish summer time.
    return name.matches(".*DT|BST") || (name.equals("IST") && zone.getId().startsWith("Europe/"))
        ? time.atZone(zone).withEarlierOffsetAtOverlap()
        : time.atZone(zone).withLaterOffsetAtOverlap();
  }
}
