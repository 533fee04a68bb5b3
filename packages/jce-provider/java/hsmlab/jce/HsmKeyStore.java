package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyReferenceSpec;
import hsmlab.client.Hsm;
import hsmlab.client.Template;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The key store `CloudHSM`: the keys of the HSMs by their labels, and a file with their certificates. */
public final class HsmKeyStore extends KeyStoreSpi {
  private final Hsm hsm;
  private final CertificateFile file = new CertificateFile();
  /** The keys that were set, by alias. They are persisted in the HSMs when the store is saved. */
  private final Map<String, HsmKey> set = new HashMap<>();
  private final Date loadedAt = new Date();

  HsmKeyStore(Hsm hsm) {
    this.hsm = hsm;
  }

  /** A search without a login finds nothing, so a program would conclude that its keys are lost. */
  private void requireLogin() {
    if (!hsm.isLoggedIn()) throw hsm.logged(Failures.notLoggedIn());
  }

  private List<Key> find(Template wanted) {
    requireLogin();
    List<Key> keys = new ArrayList<>();
    for (long handle : Failures.guarded(hsm, session -> session.find(wanted.set(CKA_HSMLAB_AVAILABLE, true)))) {
      HsmKey key = Keys.found(hsm, handle);
      if (key != null) keys.add(key);
    }
    return keys;
  }

  private List<Key> labelled(String label) {
    return find(new Template().set(CKA_LABEL, label));
  }

  /** All keys with these attributes, or the one with this reference. */
  public List<Key> getKeys(KeySpec wanted) throws InvalidKeySpecException {
    if (wanted instanceof KeyAttributesMap map) return find(Attributes.wanted(map));
    if (wanted instanceof KeyReferenceSpec one) return find(new Template().set(CKA_HSMLAB_KEY_REFERENCE, one.getKeyReference()));
    throw hsm.logged(new InvalidKeySpecException("Look for keys with a KeyAttributesMap or a KeyReferenceSpec"));
  }

  /** Returns the only key with these attributes or this reference, or `null` if there is none. */
  public Key getKey(KeySpec wanted) throws InvalidKeySpecException {
    List<Key> keys = getKeys(wanted);
    if (keys.size() < 2) return keys.isEmpty() ? null : keys.get(0);
    String fix = ". Add attributes, such as OBJECT_CLASS, or call getKeys.";
    throw hsm.logged(new InvalidKeySpecException("KeyStore should return only one key, and found " + keys.size() + fix));
  }

  @Override
  public Key engineGetKey(String alias, char[] password) throws UnrecoverableKeyException {
    if (set.containsKey(alias)) return set.get(alias);
    List<Key> keys = labelled(alias);
    if (keys.size() > 1) {
      String why = ". " + keys.size() + " keys have this label. Give each its own, or search with KeyStoreWithAttributes.";
      throw hsm.logged(new UnrecoverableKeyException("KeyStore should return only one key for the provided alias " + alias + why));
    }
    return keys.isEmpty() ? null : keys.get(0);
  }

  @Override
  public Certificate[] engineGetCertificateChain(String alias) {
    Certificate[] chain = file.chains.get(alias);
    return chain == null ? null : chain.clone();
  }

  @Override
  public Certificate engineGetCertificate(String alias) {
    Certificate[] chain = file.chains.get(alias);
    return chain == null ? file.trusted.get(alias) : chain[0];
  }

  /** The HSMs do not report when a key was created, so this returns the start of its certificate's validity. */
  @Override
  public Date engineGetCreationDate(String alias) {
    if (engineGetCertificate(alias) instanceof X509Certificate certificate) return certificate.getNotBefore();
    return engineContainsAlias(alias) ? (Date) loadedAt.clone() : null;
  }

  @Override
  public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain) throws KeyStoreException {
    boolean isPrivate = key instanceof PrivateKey;
    if (isPrivate && (chain == null || chain.length == 0)) {
      throw hsm.logged(new KeyStoreException("A private key needs a certificate chain"));
    }
    if (isInUse(alias, key)) {
      throw hsm.logged(
          new KeyStoreException("The alias " + alias + " is in use. Choose another one, or destroy() the key with this label."));
    }
    try {
      set.put(alias, Import.of(hsm, key, alias));
    } catch (InvalidKeyException cause) {
      throw new KeyStoreException(cause.getMessage(), cause);
    }
    if (isPrivate) file.chains.put(alias, chain.clone());
  }

  /** An alias may get a new certificate for its key, but not a different key. */
  private boolean isInUse(String alias, Key key) {
    if (file.trusted.containsKey(alias)) return true;
    if (set.containsKey(alias)) return !set.get(alias).equals(key);
    return labelled(alias).stream().anyMatch(other -> !other.equals(key));
  }

  @Override
  public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain) throws KeyStoreException {
    throw hsm.logged(new KeyStoreException("The HSMs take no protected keys. Give the key itself."));
  }

  @Override
  public void engineSetCertificateEntry(String alias, Certificate certificate) throws KeyStoreException {
    if (engineIsKeyEntry(alias)) {
      throw hsm.logged(new KeyStoreException("The alias " + alias + " is that of a key. Give its chain to setKeyEntry."));
    }
    if (file.trusted.containsKey(alias) && hsm.refuses("certificate-alias")) {
      throw hsm.logged(new KeyStoreException("The alias " + alias + " is that of a certificate. Call deleteEntry first."
          + Hsm.ruleNote("certificate-alias")));
    }
    file.trusted.put(alias, certificate);
  }

  @Override
  public void engineDeleteEntry(String alias) throws KeyStoreException {
    if (file.trusted.remove(alias) != null) return;
    if (!set.containsKey(alias) && labelled(alias).isEmpty()) {
      // Removes the certificates of a key that was already destroyed.
      file.chains.remove(alias);
      return;
    }
    throw hsm.logged(
        new KeyStoreException("The store deletes certificates only. Delete a key with destroy(), or with cloudhsm-cli key delete."));
  }

  @Override
  public Enumeration<String> engineAliases() {
    requireLogin();
    TreeSet<String> aliases = new TreeSet<>(file.trusted.keySet());
    aliases.addAll(file.chains.keySet());
    aliases.addAll(set.keySet());
    for (long objectClass : new long[] {CKO_PUBLIC_KEY, CKO_PRIVATE_KEY, CKO_SECRET_KEY}) addLabels(objectClass, aliases);
    aliases.remove("");
    return Collections.enumeration(aliases);
  }

  private void addLabels(long objectClass, Set<String> labels) {
    Template wanted = new Template().set(CKA_CLASS, objectClass);
    Failures.guarded(
        hsm,
        session -> {
          for (long handle : session.find(wanted)) {
            byte[] label = session.attribute(handle, CKA_LABEL);
            if (label != null) labels.add(new String(label, StandardCharsets.UTF_8));
          }
          return null;
        });
  }

  @Override
  public boolean engineContainsAlias(String alias) {
    return engineGetCertificate(alias) != null || set.containsKey(alias) || !labelled(alias).isEmpty();
  }

  @Override
  public int engineSize() {
    return Collections.list(engineAliases()).size();
  }

  /** A label shared by several keys is not an entry, because servers that iterate over the store would fail on it. */
  @Override
  public boolean engineIsKeyEntry(String alias) {
    return set.containsKey(alias) || labelled(alias).size() == 1;
  }

  @Override
  public boolean engineIsCertificateEntry(String alias) {
    return file.trusted.containsKey(alias);
  }

  @Override
  public String engineGetCertificateAlias(Certificate certificate) {
    for (String alias : file.trusted.keySet()) if (file.trusted.get(alias).equals(certificate)) return alias;
    for (String alias : file.chains.keySet()) if (file.chains.get(alias)[0].equals(certificate)) return alias;
    return null;
  }

  /** The password protects the file. The keys that were set are now persisted in the HSMs. */
  @Override
  public void engineStore(OutputStream out, char[] password) throws IOException, NoSuchAlgorithmException, CertificateException {
    set.forEach((alias, key) -> key.keep(alias));
    set.clear();
    if (out != null) file.store(out, password);
  }

  @Override
  public void engineLoad(InputStream in, char[] password) throws IOException, NoSuchAlgorithmException, CertificateException {
    set.clear();
    file.load(in, password);
  }
}
