package io.parley.cli;

import com.google.gson.Gson;
import io.parley.Modules;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import picocli.CommandLine;

/** Packs enough of the command for help and totals, because unit tests run before packaging. */
public final class CommandJar {
  private CommandJar() {}

  public static Path writeTo(Path folder) throws IOException, URISyntaxException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, Main.class.getName());
    attributes.put(Attributes.Name.CLASS_PATH, "picocli.jar gson.jar commons-io.jar");
    Files.copy(source(IOUtils.class), folder.resolve("commons-io.jar"));
    Files.copy(source(CommandLine.class), folder.resolve("picocli.jar"));
    Files.copy(source(Gson.class), folder.resolve("gson.jar"));
    Path jar = folder.resolve("parley-cli.jar");
    Set<String> packed = new HashSet<>();
    try (JarOutputStream out =
        new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)), manifest)) {
      out.setLevel(0);
      for (Path module : Modules.classes()) {
        if (Files.isDirectory(module)) {
          pack(module, out, packed);
        } else {
          try (FileSystem zip = FileSystems.newFileSystem(module)) {
            pack(zip.getPath("/"), out, packed);
          }
        }
      }
    }
    return jar;
  }

  private static void pack(Path classes, JarOutputStream out, Set<String> packed)
      throws IOException {
    try (Stream<Path> files = Files.walk(classes.resolve("io"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = classes.relativize(file).toString().replace('\\', '/');
        // The test jar repeats the classes of other modules.
        if (packed.add(name)) {
          out.putNextEntry(new JarEntry(name));
          Files.copy(file, out);
        }
      }
    }
  }

  private static Path source(Class<?> type) throws URISyntaxException {
    URL location = type.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(location.toURI());
  }
}
