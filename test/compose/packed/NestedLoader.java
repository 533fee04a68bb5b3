import java.io.IOException;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;

/** Runs App from a jar inside its own jar. Like Spring Boot's loader, it asks its parent first. */
public class NestedLoader extends ClassLoader {
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (JarInputStream jar = new JarInputStream(getSystemResourceAsStream("shaded.jar"))) {
      for (JarEntry entry; (entry = jar.getNextJarEntry()) != null; ) {
        if (!entry.getName().equals(name.replace('.', '/') + ".class")) continue;
        byte[] bytes = jar.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      }
    } catch (IOException cause) {
      throw new ClassNotFoundException(name, cause);
    }
    throw new ClassNotFoundException(name);
  }

  public static void main(String[] args) throws Exception {
    new NestedLoader().loadClass("App").getMethod("main", String[].class).invoke(null, (Object) args);
  }
}
