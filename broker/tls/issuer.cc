// SPDX-License-Identifier: Apache-2.0
// Creates keys and certificates.
#include "broker/tls/issuer.h"

#include <algorithm>
#include <cstring>

#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include "broker/base/assert.h"
#include "broker/tls/openssl_objects.h"

namespace faultline::tls {

struct Issuer::State {
  Random* random = nullptr;
  KeyPtr key;
  CertificatePtr certificate;
};

namespace {

std::string text_of(BIO* bio) {
  char* data = nullptr;
  const long size = BIO_get_mem_data(bio, &data);
  return std::string(data, static_cast<size_t>(size));
}

std::string certificate_pem(X509* certificate) {
  const BioPtr bio(BIO_new(BIO_s_mem()));
  ASSERT(PEM_write_bio_X509(bio.get(), certificate) == 1);
  return text_of(bio.get());
}

std::string key_pem(EVP_PKEY* key) {
  const BioPtr bio(BIO_new(BIO_s_mem()));
  ASSERT(PEM_write_bio_PKCS8PrivateKey(bio.get(), key, nullptr, nullptr, 0, nullptr, nullptr) == 1);
  return text_of(bio.get());
}

void add_extension(X509* certificate, X509* issuer, int kind, const std::string& value) {
  X509V3_CTX context;
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str());
  ASSERT(extension != nullptr);
  X509_add_ext(certificate, extension, -1);
  X509_EXTENSION_free(extension);
}

void draw(Random* random, unsigned char* out, size_t size) {
  constexpr uint64_t kStream = stream_id("tls.issuer");
  if (random == nullptr) {
    ASSERT(RAND_bytes(out, static_cast<int>(size)) == 1);
    return;
  }
  for (size_t at = 0; at < size; at += sizeof(uint64_t)) {
    const uint64_t bits = random->next(kStream);
    std::memcpy(out + at, &bits, std::min(size - at, sizeof bits));
  }
}

// Every client supports P-256. In a simulated run the key must be Ed25519: only its signatures need
// no random numbers and are the same each time.
KeyPtr make_key(Random* random) {
  if (random == nullptr) return KeyPtr(EVP_EC_gen("P-256"));
  unsigned char secret[32];
  draw(random, secret, sizeof secret);
  return KeyPtr(EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, secret, sizeof secret));
}

// Fills in everything but the permitted uses and the signature.
CertificatePtr begin_certificate(const std::string& name, EVP_PKEY* key, const Validity& validity,
                                 Random* random) {
  CertificatePtr certificate(X509_new());
  X509_set_version(certificate.get(), X509_VERSION_3);
  // Different certificates must not have the same serial number, even across runs: browsers reject
  // that.
  unsigned char number[8];
  draw(random, number, sizeof number);
  number[0] &= 0x7f;
  BIGNUM* serial = BN_bin2bn(number, sizeof number, nullptr);
  BN_to_ASN1_INTEGER(serial, X509_get_serialNumber(certificate.get()));
  BN_free(serial);
  const int64_t begin_s = validity.begin.to_ms() / 1000;
  ASN1_TIME_set(X509_getm_notBefore(certificate.get()), begin_s);
  ASN1_TIME_set(X509_getm_notAfter(certificate.get()), begin_s + validity.length.to_ms() / 1000);
  const std::unique_ptr<X509_NAME, FreeBy<X509_NAME_free>> subject(X509_NAME_new());
  X509_NAME_add_entry_by_NID(subject.get(), NID_commonName, MBSTRING_UTF8,
                             reinterpret_cast<const unsigned char*>(name.data()),
                             static_cast<int>(name.size()), -1, 0);
  X509_set_subject_name(certificate.get(), subject.get());
  X509_set_pubkey(certificate.get(), key);
  return certificate;
}

void sign(X509* certificate, X509* issuer, EVP_PKEY* key) {
  X509_set_issuer_name(certificate, X509_get_subject_name(issuer));
  const bool has_digest = EVP_PKEY_get_id(key) != EVP_PKEY_ED25519;
  ASSERT(X509_sign(certificate, key, has_digest ? EVP_sha256() : nullptr) > 0);
}

bool is_address(const std::string& host) {
  ASN1_OCTET_STRING* address = a2i_IPADDRESS(host.c_str());
  ASN1_OCTET_STRING_free(address);
  return address != nullptr;
}

}  // namespace

Issuer::Issuer(const std::string& name, const Validity& validity, Random* random)
    : state_(std::make_unique<State>()) {
  OPENSSL_init_ssl(OPENSSL_INIT_NO_LOAD_CONFIG, nullptr);
  state_->random = random;
  state_->key = make_key(random);
  ASSERT(state_->key != nullptr);
  state_->certificate = begin_certificate(name, state_->key.get(), validity, random);
  X509* own = state_->certificate.get();
  add_extension(own, own, NID_basic_constraints, "critical,CA:TRUE");
  add_extension(own, own, NID_key_usage, "critical,keyCertSign,cRLSign");
  add_extension(own, own, NID_subject_key_identifier, "hash");
  sign(own, own, state_->key.get());
  certificate_ = certificate_pem(own);
}

Issuer::~Issuer() = default;

Identity Issuer::issue(const std::string& name, const std::vector<std::string>& hosts,
                       const Validity& validity) {
  const KeyPtr key = make_key(state_->random);
  ASSERT(key != nullptr);
  const CertificatePtr certificate = begin_certificate(name, key.get(), validity, state_->random);
  X509* issuer = state_->certificate.get();
  add_extension(certificate.get(), issuer, NID_basic_constraints, "critical,CA:FALSE");
  add_extension(certificate.get(), issuer, NID_ext_key_usage,
                hosts.empty() ? "clientAuth" : "serverAuth,clientAuth");
  std::string names;
  for (const std::string& host : hosts)
    names += (names.empty() ? "" : ",") + std::string(is_address(host) ? "IP:" : "DNS:") + host;
  if (!names.empty()) add_extension(certificate.get(), issuer, NID_subject_alt_name, names);
  add_extension(certificate.get(), issuer, NID_authority_key_identifier, "keyid");
  sign(certificate.get(), issuer, state_->key.get());
  return {key_pem(key.get()), certificate_pem(certificate.get()) + certificate_};
}

}  // namespace faultline::tls
