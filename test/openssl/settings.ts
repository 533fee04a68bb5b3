import { join } from 'node:path'

/** Settings of the pages "SSL/TLS offload" and "OpenSSL Provider" of the AWS guide. Paths, port and user are the test's. */

export const nginxSettings = (folder: string, port: number, more: string, user = 'www-data'): string => `
user ${user};
worker_processes 2;
daemon off;
pid ${join(folder, 'nginx.pid')};
${more}
events { worker_connections 1024; }
http {
  access_log off;
  client_body_temp_path ${folder}/body;
  proxy_temp_path ${folder}/proxy;
  fastcgi_temp_path ${folder}/fastcgi;
  uwsgi_temp_path ${folder}/uwsgi;
  scgi_temp_path ${folder}/scgi;
  server {
    listen 127.0.0.1:${port} ssl http2 default_server;
    ssl_certificate "${folder}/rsa.crt";
    ssl_certificate_key "${folder}/rsa.key";
    ssl_certificate "${folder}/ec.crt";
    ssl_certificate_key "${folder}/ec.key";
    ssl_session_cache shared:SSL:1m;
    ssl_session_timeout 10m;
    ssl_protocols TLSv1.2 TLSv1.3;
    ssl_ciphers "ECDHE-RSA-AES128-GCM-SHA256:ECDHE-ECDSA-AES128-GCM-SHA256:AES128-SHA";
    ssl_prefer_server_ciphers on;
    return 200 "Hello\\n";
  }
  server {
    listen 127.0.0.1:${port} ssl;
    server_name plain.example;
    ssl_certificate "${folder}/plain.crt";
    ssl_certificate_key "${folder}/plain.key";
    return 200 "plain\\n";
  }
}
`

export const apacheSettings = (folder: string, port: number, more: string, mpm = 'event'): string => `
ServerRoot /usr/lib/apache2
ServerName localhost
PidFile ${folder}/httpd.pid
ErrorLog ${folder}/httpd.log
DefaultRuntimeDir ${folder}
LoadModule mpm_${mpm}_module modules/mod_mpm_${mpm}.so
LoadModule authz_core_module modules/mod_authz_core.so
LoadModule ssl_module modules/mod_ssl.so
User www-data
Group www-data
StartServers 2
Listen 127.0.0.1:${port}
${more}
<VirtualHost *:${port}>
  SSLEngine on
  SSLCertificateFile ${folder}/rsa.crt
  SSLCertificateKeyFile ${folder}/rsa.key
  SSLCertificateFile ${folder}/ec.crt
  SSLCertificateKeyFile ${folder}/ec.key
</VirtualHost>
`

/** `rsa.pem` and `ec.pem` each have a certificate and its key. */
export const haproxySettings = (folder: string, rsaPort: number, ecPort: number, more: string): string => `
global
  ${more}
  nbthread 4
defaults
  mode http
  timeout connect 9s
  timeout client 9s
  timeout server 9s
frontend site
  bind 127.0.0.1:${rsaPort} ssl crt ${folder}/rsa.pem
  bind 127.0.0.1:${ecPort} ssl crt ${folder}/ec.pem
  http-request return status 200 content-type text/plain string Hello
`

/** The configuration of the AWS guide. On Debian 12 OpenSSL's own file does not name the section of the providers. */
export const providerSettings = (debian12: string): string => `.include /usr/lib/ssl/openssl.cnf
${debian12}
[provider_sect]
default = default_sect
cloudhsm = cloudhsm_sect
[default_sect]
activate = 1
[cloudhsm_sect]
activate = 1
`
