package io.parley.released;

import io.parley.it.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Repeats the comparisons with the releases whose jars must be built, and adds their newer rules.
 */
@Tag(Tier.FULL)
class ReleasedFormulasTest extends ReleasedParsingTest {
  @Override
  List<Released> releases() {
    return Released.withBuiltJars();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'computed':{'x':'data.a * 1.19 + coalesce(data.c, 0)'},'values':{'v':{'sum':'x','optional':true}}",
        "'computed':{'x':'id || type'},'fields':{'f':'x'},'filter':'data.a is not null'",
        "'fields':{'f':'/data/b/*'},'values':{'v':{'avg':'/data/a','optional':true}}",
        "'time':'/time','where':{'/data/a':['a','7','true','0']}"
      })
  void theSecondRulesGiveTheReleasedReadings(String definition) throws Exception {
    viewsGiveTheReleasedReadings("'rules':2," + definition);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'fields':{'f':'/data/a'},'values':{'v':{'unique':'/data/b/*','optional':true}}",
        "'computed':{'x':'extract(second from time)'},'fields':{'f':'x'},'key':'/data/a'"
      })
  void theThirdRulesGiveTheReleasedReadings(String definition) throws Exception {
    compareReadings(Observations.since(Released.FORMAT_6), "'rules':3," + definition);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'computed':{'x':'extract(epoch from time)'},'fields':{'f':'x'},'key':'/data/a'",
        "'computed':{'x':'round(data.a, 2)'},'fields':{'f':'x'},'filter':'time >= time'"
      })
  void theFourthRulesGiveTheReleasedReadings(String definition) throws Exception {
    compareReadings(Observations.since(Released.FORMAT_7), "'rules':4," + definition);
  }
}
