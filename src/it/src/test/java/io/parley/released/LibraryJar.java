package io.parley.released;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;

/** The jars that programs compile against, and which of their types are promised. */
public enum LibraryJar {
  CLIENT("io.parley."),
  CORE("io.parley."),
  EMBEDDED("io.parley."),
  SPRING_BOOT_STARTER("io.parley."),
  /** Its other packages are the core, and the server's classes that the in-memory cluster runs. */
  TESTING("io.parley.client.testing.");

  private final String prefix;

  LibraryJar(String prefix) {
    this.prefix = prefix;
  }

  public String fileName() {
    return "parley-" + name().toLowerCase(Locale.ROOT).replace('_', '-') + ".jar";
  }

  public static boolean isInternal(String packageOrType) {
    return (packageOrType + ".").contains(".internal.");
  }

  /** Whether programs can name the type, and it is in no internal package. */
  public boolean exposes(CtClass type) throws NotFoundException {
    if (!type.getName().startsWith(prefix) || isInternal(type.getName())) {
      return false;
    }
    for (CtClass level = type; level != null; level = level.getDeclaringClass()) {
      if (!Modifier.isPublic(level.getModifiers()) && !Modifier.isProtected(level.getModifiers())) {
        return false;
      }
    }
    return true;
  }

  /** The binary names of the types that a build of this jar exposes. */
  public SortedSet<String> exposedTypes(Path file) throws IOException, NotFoundException {
    ClassPool pool = new ClassPool();
    SortedSet<String> types = new TreeSet<>();
    try (ZipFile jar = new ZipFile(file.toFile())) {
      for (ZipEntry entry : jar.stream().filter(e -> e.getName().endsWith(".class")).toList()) {
        try (InputStream bytes = jar.getInputStream(entry)) {
          types.add(pool.makeClass(bytes).getName());
        }
      }
    }
    SortedSet<String> exposed = new TreeSet<>();
    for (String type : types) {
      if (exposes(pool.get(type))) {
        exposed.add(type);
      }
    }
    return exposed;
  }
}
