package io.parley.cli;

import io.parley.cli.support.HttpClients;
import io.parley.cli.support.Terminal;
import java.io.File;
import java.io.IOException;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

/** Loads the classes that short commands need, for an archive of class-data sharing. */
final class Training {
  private static final Pattern NEEDED =
      Pattern.compile(
          "(picocli|com/google/gson|io/parley/(cli|client|merkle|text|tlog|verify|app/load))/.*\\.class");

  private Training() {}

  /** Runs one command, which also links its lambdas and the JDK's HTTP client. */
  public static void main(String[] sample) throws IOException {
    int code = Main.run(Terminal.system(), sample);
    try (JarFile jar = new JarFile(new File(System.getProperty("java.class.path")))) {
      jar.stream().map(ZipEntry::getName).filter(NEEDED.asMatchPredicate()).forEach(Training::load);
    }
    HttpClients.stopAll();
    System.exit(code);
  }

  private static void load(String file) {
    String name = file.substring(0, file.length() - ".class".length()).replace('/', '.');
    try {
      Class.forName(name, false, Training.class.getClassLoader());
    } catch (ClassNotFoundException | NoClassDefFoundError e) {
      // It needs a library that the command does not have, and so is never used.
    }
  }
}
