// The names of nginx's directives, so that a misspelled directive stops nginx and a real one never
// does. Source: the command tables of nginx 1.31's modules.

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

const names = words(`
  absolute_redirect accept_mutex accept_mutex_delay acceptex_read access_log add_after_body
  add_before_body add_header add_header_inherit add_trailer add_trailer_inherit addition_types aio
  aio_write alias allow ancient_browser ancient_browser_value auth_basic auth_basic_user_file
  auth_delay auth_http auth_http_header auth_http_pass_client_cert auth_http_timeout auth_request
  auth_request_set autoindex autoindex_exact_size autoindex_format autoindex_localtime break charset
  charset_map charset_types chunked_transfer_encoding client_body_buffer_size client_body_early_read
  client_body_in_file_only client_body_in_single_buffer client_body_temp_path client_body_timeout
  client_header_buffer_size client_header_timeout client_max_body_size connection_pool_size
  create_full_put_path daemon dav_access dav_methods debug_connection debug_points default_type
  degradation degrade deny devpoll_changes devpoll_events directio directio_alignment
  disable_symlinks early_hints empty_gif env epoll_events errmsg error_log error_page etag
  eventport_events events expires flv geo google_perftools_profiles gunzip gunzip_buffers gzip
  gzip_buffers gzip_comp_level gzip_disable gzip_hash gzip_http_version gzip_min_length
  gzip_no_buffer gzip_proxied gzip_static gzip_types gzip_vary gzip_window hash http http2 http3 if
  if_modified_since ignore_invalid_headers include index internal iocp_threads ip_hash keepalive
  keepalive_disable keepalive_min_timeout keepalive_requests keepalive_time keepalive_timeout
  kqueue_changes kqueue_events large_client_header_buffers least_conn least_time limit_conn
  limit_conn_dry_run limit_conn_log_level limit_conn_status limit_conn_zone limit_except limit_rate
  limit_rate_after limit_req limit_req_dry_run limit_req_log_level limit_req_status limit_req_zone
  limit_zone lingering_close lingering_time lingering_timeout listen load_module location lock_file
  log_format log_not_found log_subrequest mail map map_hash_bucket_size map_hash_max_size
  master_process max_errors max_headers max_ranges merge_slashes min_delete_depth mirror
  mirror_request_body modern_browser modern_browser_value mp4 msie_padding msie_refresh multi_accept
  open_file_cache open_file_cache_errors open_file_cache_events open_file_cache_min_uses
  open_file_cache_valid open_log_file_cache optimize_server_names output_buffers override_charset
  pass pcre_jit perl pid port_in_redirect post_acceptex post_action postpone_gzipping
  postpone_output preread_buffer_size preread_timeout protocol proxy proxy_bind proxy_buffer
  proxy_buffer_size proxy_buffering proxy_buffers proxy_busy_buffers_size proxy_cache
  proxy_cache_background_update proxy_cache_bypass proxy_cache_convert_head proxy_cache_key
  proxy_cache_lock proxy_cache_lock_age proxy_cache_lock_timeout proxy_cache_max_range_offset
  proxy_cache_methods proxy_cache_min_uses proxy_cache_path proxy_cache_revalidate
  proxy_cache_use_stale proxy_cache_valid proxy_connect_timeout proxy_cookie_domain
  proxy_cookie_flags proxy_cookie_path proxy_download_rate proxy_downstream_buffer
  proxy_force_ranges proxy_half_close proxy_headers_hash_bucket_size proxy_headers_hash_max_size
  proxy_hide_header proxy_http_version proxy_ignore_client_abort proxy_ignore_headers
  proxy_intercept_errors proxy_limit_rate proxy_max_temp_file_size proxy_method proxy_next_upstream
  proxy_next_upstream_timeout proxy_next_upstream_tries proxy_no_cache proxy_pass
  proxy_pass_error_message proxy_pass_header proxy_pass_request_body proxy_pass_request_headers
  proxy_pass_trailers proxy_protocol proxy_protocol_timeout proxy_read_timeout proxy_redirect
  proxy_request_buffering proxy_requests proxy_responses proxy_send_lowat proxy_send_timeout
  proxy_set_body proxy_set_header proxy_smtp_auth proxy_socket_keepalive proxy_socket_rcvbuf
  proxy_socket_sndbuf proxy_ssl proxy_ssl_alpn proxy_ssl_certificate proxy_ssl_certificate_cache
  proxy_ssl_certificate_key proxy_ssl_ciphers proxy_ssl_conf_command proxy_ssl_crl proxy_ssl_name
  proxy_ssl_password_file proxy_ssl_protocols proxy_ssl_server_name proxy_ssl_session_reuse
  proxy_ssl_trusted_certificate proxy_ssl_verify proxy_ssl_verify_depth proxy_store
  proxy_store_access proxy_temp_file_write_size proxy_temp_path proxy_timeout proxy_upload_rate
  proxy_upstream_buffer proxy_upstream_fail_timeout random random_index read_ahead real_ip_header
  real_ip_recursive recursive_error_pages referer_hash_bucket_size referer_hash_max_size
  request_pool_size reset_timedout_connection resolver resolver_timeout return rewrite rewrite_log
  root satisfy secure_link secure_link_md5 secure_link_secret send_lowat send_timeout sendfile
  sendfile_max_chunk server server_name server_name_in_redirect server_names_hash_bucket_size
  server_names_hash_max_size server_tokens set set_real_ip_from slice source_charset split_clients
  ssi ssl ssl_alpn ssl_buffer_size ssl_certificate ssl_certificate_cache ssl_certificate_compression
  ssl_certificate_key ssl_ciphers ssl_client_certificate ssl_conf_command ssl_crl ssl_dhparam
  ssl_early_data ssl_ecdh_curve ssl_ech_file ssl_engine ssl_handshake_timeout
  ssl_object_cache_inheritable ssl_ocsp ssl_ocsp_cache ssl_ocsp_responder ssl_password_file
  ssl_prefer_server_ciphers ssl_preread ssl_protocols ssl_reject_handshake ssl_session_cache
  ssl_session_ticket_key ssl_session_tickets ssl_session_timeout ssl_stapling ssl_stapling_file
  ssl_stapling_responder ssl_stapling_verify ssl_trusted_certificate ssl_verify_client
  ssl_verify_depth starttls sticky stream stub_status sub_filter sub_filter_last_modified
  sub_filter_once sub_filter_types subrequest_output_buffer_size tcp_nodelay tcp_nopush thread_pool
  timefmt timeout timer_resolution try_files types types_hash_bucket_size types_hash_max_size
  underscores_in_headers uninitialized_variable_warn upstream use user userid valid_referers
  variables_hash_bucket_size variables_hash_max_size worker_aio_requests worker_connections
  worker_cpu_affinity worker_priority worker_processes worker_rlimit_core worker_rlimit_nofile
  worker_shutdown_timeout working_directory xclient xml_entities xml_external_entities zone`);

/** Accept any name with the prefix of a rarely used or separately built module. */
const modulePrefixes = words(`
  acme brotli fastcgi geoip grpc hls http2 http3 image imap js lua memcached modsecurity more mp4
  otel passenger perl pop3 quic scgi smtp spdy ssi tunnel userid uwsgi vhost xslt`);

export const isDirective = (name: string): boolean =>
  names.has(name) || modulePrefixes.has(name.replace(/_.*/, '')) || name.includes('_by_lua');

/** The lines in these blocks are data, not directives. */
export const holdsData = (name: string): boolean =>
  /^(map|types|geo|split_clients|charset_map|geoip2|match)$|_by_lua_block$/.test(name);

const obeyed = words(
  'server listen server_name location root index try_files return proxy_pass upstream keepalive',
);

/** These tune speed, logs or types, so they change no status and no body. */
const harmless =
  /^(sendfile|tcp_|keepalive_|gzip|types|default_type|charset|server_tokens|log_|access_log|error_log|open_file_|proxy_(http_version|buffer))|_(temp_path|hash_\w+)$/;

export const isIgnored = (name: string): boolean => !obeyed.has(name) && !harmless.test(name);
