import com.amazonaws.cloudhsm.jce.provider.CloudHsmCluster;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProviderConfig;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmServer;
import java.security.KeyStore;
import java.util.Collections;

/**
 * Opens a provider for each argument, and prints the labels of its keys or its refusal. An argument is `file` for the provider of the
 * settings file, or NAME,ADDRESS,CA_FILE with an optional CERTIFICATE,KEY.
 */
public class CloudHsmClusters {
  private static CloudHsmProvider open(String[] given) throws Exception {
    if (given.length == 1) return new CloudHsmProvider();
    CloudHsmCluster.Builder cluster =
        CloudHsmCluster.builder()
            .withClusterType("hsm2m")
            .withClusterUniqueIdentifier(given[0])
            .withServer(CloudHsmServer.builder().withHostIP(given[1]).build())
            .withHsmCAFilePath(given[2]);
    if (given.length > 3) cluster.withClientCertPath(given[3]).withClientKeyPath(given[4]);
    return new CloudHsmProvider(CloudHsmProviderConfig.builder().withCluster(cluster.build()).build());
  }

  public static void main(String[] args) {
    for (String arg : args) {
      try {
        KeyStore store = KeyStore.getInstance("CloudHSM", open(arg.split(",")));
        store.load(null, null);
        System.out.println(Collections.list(store.aliases()));
      } catch (Exception refusal) {
        System.out.println(refusal.getMessage());
      }
    }
  }
}
