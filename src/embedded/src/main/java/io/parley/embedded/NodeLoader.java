package io.parley.embedded;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the node's libraries apart from the application's. They are in a jar within this one, where
 * no other class loader finds their classes, services, migrations or persistence unit. In turn they
 * see only the JDK, the client and this package, and so none of the application's versions or
 * configuration files. All nodes of a JVM share one loader.
 */
final class NodeLoader extends ClassLoader {
  private static final String LIBRARIES = "libraries.jar";
  private static final String API = "io.parley.embedded.";
  private static final String INTERNAL = API + "internal.";
  private static final ClassLoader APPLICATION = NodeLoader.class.getClassLoader();

  private static @Nullable ClassLoader shared;

  static {
    registerAsParallelCapable();
  }

  private final JarFile libraries;

  private NodeLoader(JarFile libraries) {
    super("parley-embedded", getPlatformClassLoader());
    this.libraries = libraries;
  }

  static ParleyNode start(Path folder, Map<String, String> settings, boolean temporary) {
    return (ParleyNode)
        call(
            folder,
            "start",
            new Class<?>[] {Path.class, Map.class, boolean.class},
            folder,
            settings,
            temporary);
  }

  static Set<String> settingNames(Path folder) {
    return Set.of((String[]) call(folder, "settingNames", new Class<?>[0]));
  }

  private static Object call(Path folder, String method, Class<?>[] types, Object... arguments) {
    try {
      return Class.forName(INTERNAL + "EmbeddedNode", true, shared(folder))
          .getMethod(method, types)
          .invoke(null, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException("The node cannot start: " + e.getCause(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("parley-embedded is incomplete", e);
    }
  }

  private static synchronized ClassLoader shared(Path folder) {
    if (shared == null) {
      URL nested = NodeLoader.class.getResource(LIBRARIES);
      // Before the jar is packed, as in this module's own tests, the libraries are on the class
      // path.
      shared = nested == null ? APPLICATION : new NodeLoader(unpack(nested, folder));
    }
    return shared;
  }

  /** Opens a copy that is deleted at once, so that a killed process leaves none behind. */
  private static JarFile unpack(URL nested, Path folder) {
    File copy = null;
    try {
      // A container's root may be read-only, and then only the node's own disk can be written.
      boolean hasTemporary = new File(System.getProperty("java.io.tmpdir")).canWrite();
      copy =
          File.createTempFile(
              "parley", ".jar", hasTemporary ? null : Files.createDirectories(folder).toFile());
      // These streams, unlike channels, are not closed by an interrupt.
      try (InputStream in = nested.openStream();
          OutputStream out = new FileOutputStream(copy)) {
        in.transferTo(out);
      }
      return new JarFile(copy, false, ZipFile.OPEN_READ | ZipFile.OPEN_DELETE);
    } catch (IOException e) {
      if (copy != null) {
        var _ = copy.delete();
      }
      throw new IllegalStateException(
          "The node cannot unpack its libraries (%s). Make room in java.io.tmpdir, or name another folder there"
              .formatted(e),
          e);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    boolean isInternal = name.startsWith(INTERNAL);
    if (!isInternal && (name.startsWith(API) || name.startsWith("io.parley.client."))) {
      return APPLICATION.loadClass(name);
    }
    String file = name.replace('.', '/') + ".class";
    try (InputStream in = isInternal ? APPLICATION.getResourceAsStream(file) : open(file)) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length, NodeLoader.class.getProtectionDomain());
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private @Nullable InputStream open(String file) throws IOException {
    JarEntry entry = libraries.getJarEntry(file);
    return entry == null ? null : libraries.getInputStream(entry);
  }

  @Override
  protected @Nullable URL findResource(String name) {
    if (libraries.getJarEntry(name) == null) {
      return null;
    }
    try {
      return URL.of(new URI("parley-embedded", null, "/" + name, null), new Resource(name));
    } catch (MalformedURLException | URISyntaxException e) {
      throw new IllegalArgumentException(name, e);
    }
  }

  @Override
  protected Enumeration<URL> findResources(String name) {
    return Collections.enumeration(Stream.ofNullable(findResource(name)).toList());
  }

  /** A URL of the JDK's would open the jar again by its name, which it no longer has. */
  private final class Resource extends URLStreamHandler {
    private final String name;

    Resource(String name) {
      this.name = name;
    }

    @Override
    protected URLConnection openConnection(URL url) {
      return new URLConnection(url) {
        @Override
        public void connect() {}

        @Override
        public InputStream getInputStream() throws IOException {
          return Objects.requireNonNull(open(name));
        }
      };
    }
  }
}
