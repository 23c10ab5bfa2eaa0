package io.parley;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.util.regex.Pattern;

/** Leaves out the tests of all modules, and the client's relocated copy of the core. */
public final class ProductClasses implements ImportOption {
  private static final Pattern OTHERS =
      Pattern.compile(".*(/test-classes/|-tests\\.jar|/client/internal/(merkle|tlog)/).*");

  @Override
  public boolean includes(Location location) {
    return !location.matches(OTHERS);
  }
}
