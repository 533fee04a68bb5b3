services:
  application: !reset null
  postgres: !reset null
  database-ports: !reset null
