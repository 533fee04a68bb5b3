import { writeFile } from 'node:fs/promises'
import type { Home } from './product.ts'

/** Resolves to the option of `java` that adds the JCE provider after the twelve of OpenJDK, as AWS's guide does. */
export const registerProvider = async ({ file }: Home): Promise<string> => {
  await writeFile(file('java.security'), 'security.provider.13=com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider\n')
  return `-Djava.security.properties=${file('java.security')}`
}
