services:
  app:
    build:
      context: .
      args: [BASE_IMAGE]
    environment: [AWS_REGION, HSM_CA, HSM_CLUSTER_ID, HSM_USER, HSM_PASSWORD]
    ports:
      - '127.0.0.1::8080'
    restart: unless-stopped
