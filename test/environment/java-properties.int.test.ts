import { join } from 'node:path'
import test from 'ava'
import { makeProject } from '../kits/project.ts'
import { root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const CLASS_PATH = `${join(root, 'packages/jce-provider/dist/hsmlab-junit.jar')}:/usr/share/java/junit-jupiter-api.jar`

/** Prints the properties that name the instance's endpoint. */
const SHOW = `class Show {
  public static void main(String[] arguments) {
    var environment = new hsmlab.junit.HsmlabExtension().environment();
    String endpoint = environment.getOrDefault("AWS_ENDPOINT_URL_KMS", environment.get("AWS_ENDPOINT_URL"));
    System.out.println(System.getProperties().stringPropertyNames().stream().filter(name -> endpoint.equals(System.getProperty(name))).sorted().toList());
    System.out.println(System.getProperty("aws.useFipsEndpoint") + " " + System.getProperty("http.nonProxyHosts"));
  }
}`

test("JUnit's properties override the shell's endpoint for KMS and its proxy, and follow --services", async (t) => {
  if (!hasTools(t, 'junit5', 'java')) return
  const project = await makeProject(t)
  await project.write('Show.java', SHOW)
  const cases = {
    '--empty': 'aws.endpointUrl, aws.endpointUrlKms, aws.endpointUrlS3Control',
    '--empty --services kms,cloudhsmv2,logs':
      'aws.endpointUrlCloudHsmV2, aws.endpointUrlCloudWatchLogs, aws.endpointUrlKms',
  }
  for (const [options, names] of Object.entries(cases)) {
    const { stdout, text } = await project.run(
      toolOf(t, 'java'),
      '-cp',
      CLASS_PATH,
      `-Dhsmlab.options=${options}`,
      'Show.java',
    )
    t.is(stdout.toString(), `[${names}]\nfalse 127.0.0.1|localhost|*.localhost\n`, text)
  }
})
