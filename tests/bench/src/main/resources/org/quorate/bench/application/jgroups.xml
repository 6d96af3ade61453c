<?xml version="1.0" encoding="UTF-8"?>
<!-- JGroups' own tcp.xml with SEQUENCER where its sequencer.xml has it; without Nagle's delay, diagnostics and state transfer. -->
<config xmlns="urn:org:jgroups">
  <TCP bind_addr="${bench.address}" bind_port="7800" port_range="0" tcp_nodelay="true"
       recv_buf_size="0" send_buf_size="0" buffered_input_stream_size="65536" buffered_output_stream_size="65536"
       bundler_type="pd" bundler.max_size="64K" bundler.capacity="16k"
       bundler.use_single_sender_thread="true" bundler.use_ringbuffer="true"
       message_processing_policy="max" use_virtual_threads="true"
       thread_pool.min_threads="0" thread_pool.max_threads="200" thread_pool.keep_alive_time="60s"
       diag.enabled="false"/>
  <TCPPING initial_hosts="${bench.coordinator}[7800]" port_range="0" async_discovery="true"/>
  <MERGE3 min_interval="10s" max_interval="30s"/>
  <FD_SOCK2/>
  <FD_ALL3 timeout="40s" interval="5s"/>
  <VERIFY_SUSPECT2 timeout="1.5s"/>
  <pbcast.NAKACK2 use_mcast_xmit="false"/>
  <UNICAST3/>
  <pbcast.STABLE desired_avg_gossip="50s" max_bytes="4M"/>
  <pbcast.GMS print_local_addr="false" join_timeout="2s"/>
  <UFC max_credits="2M" min_threshold="0.4"/>
  <MFC max_credits="2M" min_threshold="0.4"/>
  <SEQUENCER/>
  <!-- A message of 60 KiB stays whole. -->
  <FRAG2 frag_size="62000"/>
</config>
