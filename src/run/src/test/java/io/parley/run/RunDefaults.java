package io.parley.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.RecordComponent;
import java.util.Locale;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/** The run command's flags with their defaults, for checks outside this package. */
@NullMarked
public final class RunDefaults {
  private RunDefaults() {}

  /** Fails unless the command accepts each flag, and its default changes nothing. */
  public static Properties read() throws ReflectiveOperationException {
    RunSettings defaults = RunSettings.from(new Properties());
    Properties flags = new Properties();
    for (RecordComponent flag : RunSettings.class.getRecordComponents()) {
      if (!flag.getName().equals("passedOn")) {
        Object value = flag.getAccessor().invoke(defaults);
        flags.setProperty(
            "parley.run." + flag.getName().replaceAll("[A-Z]", ".$0").toLowerCase(Locale.ROOT),
            value instanceof Database database ? database.id() : value.toString());
      }
    }
    assertEquals(defaults, RunSettings.from(flags));
    return flags;
  }
}
