import hsmlab.jce.Algorithms;
import java.util.spi.ToolProvider;
import java.util.zip.ZipFile;

/** Prints the provider's algorithms, and the public members of the classes that users call in the given jars. */
public class ListJava {
  private static final String USED = "(com/amazonaws/.*|hsmlab/junit/HsmlabExtension)\\.class";

  public static void main(String[] jars) throws Exception {
    Algorithms.register((type, name, make) -> System.out.println("algorithm " + type + " " + name));
    ToolProvider javap = ToolProvider.findFirst("javap").orElseThrow();
    for (String jar : jars) {
      try (ZipFile zip = new ZipFile(jar)) {
        zip.stream()
            .map(entry -> entry.getName())
            .filter(name -> name.matches(USED))
            .forEach(name -> javap.run(System.out, System.err, "-public", "-cp", jar, name.replace(".class", "")));
      }
    }
  }
}
