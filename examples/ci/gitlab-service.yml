# .gitlab-ci.yml
# GitLab's services cannot share a volume with the job, so PKCS#11 goes over the network. The job fetches the cluster's
# certificate, so that the client accepts only that cluster, and writes hsmlab's address into the client's settings.
# Your image needs curl, the AWS CLI and hsmlab's client:
#   COPY --from=registry.example.com/hsmlab /opt/cloudhsm /opt/cloudhsm
test:
  image: registry.example.com/my-suite
  services:
    - name: registry.example.com/hsmlab
      alias: hsmlab
      variables:
        HSMLAB_LISTEN: 0.0.0.0
  variables:
    AWS_ENDPOINT_URL: http://hsmlab:4580
    AWS_REGION: us-east-1
    AWS_DEFAULT_REGION: us-east-1
    AWS_ACCESS_KEY_ID: '000000000000'
    AWS_SECRET_ACCESS_KEY: hsmlab
  script:
    - curl --silent --show-error --fail --retry 60 --retry-delay 1 --retry-all-errors "$AWS_ENDPOINT_URL/health"
    - aws --endpoint-url "${AWS_ENDPOINT_URL:?}" cloudhsmv2 describe-clusters --output text
      --query 'Clusters[0].Certificates.ClusterCertificate' > /opt/cloudhsm/etc/customerCA.crt
    - sed -i s/%%HSM_IP_ADDRESS%%/hsmlab/ /opt/cloudhsm/etc/cloudhsm-pkcs11.cfg
    - pkcs11-tool --module /opt/cloudhsm/lib/libcloudhsm_pkcs11.so --login --pin user1:password1
      --keygen --key-type AES:32 --private --sensitive --label ci
