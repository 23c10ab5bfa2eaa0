package io.parley.app.product;

import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** A time zone whose rules change, as real ones do with an update of the JDK. */
public final class ChangingZone extends ZoneRulesProvider {
  public static final String ID = "Simulation/Changing";

  private static final ThreadLocal<ZoneRules> RULES =
      ThreadLocal.withInitial(ZoneOffset.UTC::getRules);

  static {
    registerProvider(new ChangingZone());
  }

  private ChangingZone() {}

  /** Sets the offset that the zone has always had, as far as this thread knows. */
  public static void set(int hours, boolean isStandard) {
    ZoneOffset offset = ZoneOffset.ofHours(hours);
    RULES.set(
        ZoneRules.of(
            isStandard ? offset : ZoneOffset.UTC, offset, List.of(), List.of(), List.of()));
  }

  @Override
  protected Set<String> provideZoneIds() {
    return Set.of(ID);
  }

  @Override
  protected ZoneRules provideRules(String zoneId, boolean forCaching) {
    return forCaching ? null : RULES.get();
  }

  @Override
  protected NavigableMap<String, ZoneRules> provideVersions(String zoneId) {
    return new TreeMap<>(Map.of("changing", provideRules(zoneId, false)));
  }
}
