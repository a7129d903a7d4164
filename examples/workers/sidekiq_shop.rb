# A payment job on Sidekiq, which removes a job from Redis when it takes it. So the shop keeps a set of the orders that are
# not paid, and a starting worker queues them again. With STYLE=wrong it does not.
require "net/http"
require "sidekiq"
require "socket"

class Pay
  include Sidekiq::Worker
  TRIES = 4
  FINAL = %w[200 402].freeze

  def perform(order)
    raise "the bank is down" unless TRIES.times.any? { charged?(order) }
    Sidekiq.redis { |redis| redis.srem("unpaid", order) }
  end

  def charged?(order)
    headers = { "Idempotency-Key" => order, "Content-Type" => "application/json" }
    FINAL.include?(Net::HTTP.post(URI("#{ENV['BANK_URL']}/charges"), "{}", headers).code)
  rescue IOError, SystemCallError, Timeout::Error
    false
  end
end

Sidekiq.configure_server do |config|
  config.on(:startup) do
    unpaid = ENV["STYLE"] == "wrong" ? [] : Sidekiq.redis { |redis| redis.smembers("unpaid") }
    unpaid.each { |order| Pay.perform_async(order) }
  end
end

def respond(client)
  head = client.gets("\r\n\r\n") or return
  order = head.split[1].split("/").last
  Sidekiq.redis { |redis| redis.sadd("unpaid", order) }
  Pay.perform_async(order)
  client.write("HTTP/1.1 202 Accepted\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
ensure
  client.close
end

unless Sidekiq.server?
  server = TCPServer.new("127.0.0.1", ENV["PORT"].to_i)
  loop { Thread.new(server.accept) { |client| respond(client) } }
end
