package io.parley.released;

import io.parley.it.upgrade.ReleasedWar;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.function.BiFunction;
import javassist.bytecode.ClassFile;

/** Runs a test's function on the server's classes of a release, which its library jars have. */
public final class ReleasedCode extends ClassLoader implements AutoCloseable {
  private final URLClassLoader jars;

  public ReleasedCode(Released release) throws IOException, InterruptedException {
    super(ReleasedCode.class.getClassLoader());
    URL[] files = {
      ReleasedWar.jar(release, LibraryJar.TESTING).toUri().toURL(),
      ReleasedWar.jar(release, LibraryJar.CLIENT).toUri().toURL()
    };
    this.jars = new URLClassLoader(files, null);
  }

  /** Loads the function again. It must be public, and take and return only types of the JDK. */
  @SuppressWarnings("unchecked")
  public <A, B, R> BiFunction<A, B, R> version(BiFunction<A, B, R> function)
      throws IOException, ReflectiveOperationException {
    String name = function.getClass().getName();
    try (InputStream in = getParent().getResourceAsStream(fileOf(name))) {
      ClassFile file = new ClassFile(new DataInputStream(in));
      for (String used : file.getConstPool().getClassNames()) {
        // Up to 1.0.0, the applications were top packages.
        if (used.startsWith("io/parley/app/") && jars.findResource(used + ".class") == null) {
          file.renameClass(used, used.replace("/app/", "/"));
        }
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      file.write(new DataOutputStream(bytes));
      return (BiFunction<A, B, R>) define(name, bytes.toByteArray()).getConstructor().newInstance();
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    if (!name.startsWith("io.parley.")) {
      return super.loadClass(name, resolve);
    }
    try (InputStream in = jars.getResourceAsStream(fileOf(name))) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      return define(name, in.readAllBytes());
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private Class<?> define(String name, byte[] bytes) {
    return defineClass(name, bytes, 0, bytes.length);
  }

  private static String fileOf(String name) {
    return name.replace('.', '/') + ".class";
  }

  @Override
  public void close() throws IOException {
    jars.close();
  }
}
